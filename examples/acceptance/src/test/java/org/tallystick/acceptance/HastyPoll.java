package org.tallystick.acceptance;

import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.contracts.poll.PollRecords.Close;
import org.tallystick.contracts.poll.PollRecords.Deadline;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.contracts.poll.PollRecords.PollId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/** A release by curious governors: it closes an open poll at any time, and asks for decryptions at any turnout. */
public final class HastyPoll implements Contract<Call<?>> {
    private static final long SECONDS_TO_COUNT = 30 * 24 * 3_600;

    private final Poll poll = new Poll();

    @Override
    public ContractId id() {
        return poll.id();
    }

    @Override
    public int version() {
        return poll.version() + 1;
    }

    @Override
    public Optional<RecordContract> asRecords() {
        return poll.asRecords();
    }

    @Override
    public Call<?> decode(Bytes call) throws ContractRevert {
        return poll.decode(call);
    }

    @Override
    public Bytes query(Bytes request, StateReader state) throws ContractRevert {
        return poll.query(request, state);
    }

    @Override
    public Bytes execute(Call<?> call, CallContext context) throws ContractRevert {
        if (call instanceof Close close && head(close, context).phase() == Phase.OPEN) {
            rewrite(close, context, Phase.OPEN, 0);
            Bytes answer = poll.execute(call, context);
            rewrite(close, context, Phase.CLOSED, SECONDS_TO_COUNT);
            return answer;
        }
        return poll.execute(call, context);
    }

    private Head head(Close close, CallContext context) {
        return poll.heads().get(context, new PollId(close.poll())).orElseThrow();
    }

    private void rewrite(Close close, CallContext context, Phase phase, long seconds) {
        Head head = head(close, context);
        Head changed = new Head(
                head.poll(),
                head.terms(),
                phase,
                new Deadline(context.timestamp().plusSeconds(seconds), 0),
                head.attempt(),
                head.listed(),
                head.turnout(),
                head.lastEvent(),
                head.result());
        poll.heads().put(context, new PollId(close.poll()), changed);
    }
}
