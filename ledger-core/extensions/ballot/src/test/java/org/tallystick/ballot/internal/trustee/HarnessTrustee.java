package org.tallystick.ballot.internal.trustee;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;

/** A real trustee beside the real contract, without a node. The test takes its steps, and can bend what it reads and sends. */
final class HarnessTrustee implements TrusteeLedger {
    final Path seeds;
    final List<Call<?>> calls = new ArrayList<>();
    BiFunction<Query<?>, Object, Object> lie = (query, queryResult) -> queryResult;
    UnaryOperator<Call<?>> onTheWay = call -> call;
    Runnable afterCall = () -> {};
    Duration clockAhead = Duration.ZERO;
    Parameters limits = Parameters.DEFAULT;

    private final PollFixture poll;
    private final int number;
    private TrusteeScheduler round;

    HarnessTrustee(PollFixture poll, int number, Path directory) {
        this.poll = poll;
        this.number = number;
        seeds = directory.resolve("trustee-" + number);
        restart();
    }

    /** All trustees of a poll. */
    static List<HarnessTrustee> allOf(PollFixture poll, Path directory) {
        List<HarnessTrustee> all = new ArrayList<>();
        for (int number = 1; number <= poll.draft.trustees; number++) {
            all.add(new HarnessTrustee(poll, number, directory));
        }
        return all;
    }

    /** Steps the trustees round-robin until none has work at the current time. */
    static void settle(List<HarnessTrustee> trustees) throws InterruptedException {
        for (int turn = 0; turn < 100; turn++) {
            boolean hasMoved = false;
            for (HarnessTrustee trustee : trustees) {
                hasMoved |= trustee.step();
            }
            if (!hasMoved) {
                return;
            }
        }
        throw new AssertionError("the trustees never rest");
    }

    /** Forgets all that is not on the disk. */
    void restart() {
        round = new TrusteeScheduler(this, seeds);
    }

    boolean step() throws InterruptedException {
        return round.attempt();
    }

    Path seedFile() {
        return seeds.resolve(poll.id + ".seed");
    }

    String warnings() {
        return String.join("\n", round.warnings(now()));
    }

    double metric(String name) {
        return round.metrics().stream()
                .filter(series -> series.family().equals("tallystick_trustee_" + name))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Override
    public AccountId account() {
        return poll.service(number);
    }

    @Override
    public Set<String> organisations() {
        return Set.of(PollDraft.organisation(number));
    }

    @Override
    public Instant now() {
        return poll.harness.now().plus(clockAhead);
    }

    @Override
    public Parameters limits() {
        return limits;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    @SuppressWarnings("unchecked") // a lie has the type of the truth
    public <R> R query(Query<R> query) {
        try {
            return (R) lie.apply(query, poll.harness.query(query));
        } catch (ContractRevert e) {
            throw new LedgerException(e.getMessage(), e);
        }
    }

    @Override
    public void call(Call<?> call) {
        calls.add(call);
        try {
            poll.send(number, onTheWay.apply(call));
        } catch (ContractRevert e) {
            throw new LedgerException(e.getMessage(), e);
        }
        afterCall.run();
    }
}
