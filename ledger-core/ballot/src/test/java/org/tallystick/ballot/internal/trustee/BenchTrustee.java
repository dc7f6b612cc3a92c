package org.tallystick.ballot.internal.trustee;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.tallystick.ballot.contract.PollBench;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;

/** A real trustee beside the real contract, without a node. The test takes its steps, and can bend what it reads and sends. */
final class BenchTrustee implements TrusteeLedger {
    final Path seeds;
    final List<Call<?>> calls = new ArrayList<>();
    BiFunction<Query<?>, Object, Object> lie = (query, answer) -> answer;
    UnaryOperator<Call<?>> onTheWay = call -> call;
    Runnable afterCall = () -> {};
    Duration clockAhead = Duration.ZERO;
    Parameters limits = Parameters.DEFAULT;

    private final PollBench poll;
    private final int number;
    private TrusteeRound round;

    BenchTrustee(PollBench poll, int number, Path directory) {
        this.poll = poll;
        this.number = number;
        seeds = directory.resolve("trustee-" + number);
        restart();
    }

    /** All trustees of a poll. */
    static List<BenchTrustee> allOf(PollBench poll, Path directory) {
        List<BenchTrustee> all = new ArrayList<>();
        for (int number = 1; number <= poll.draft.trustees; number++) {
            all.add(new BenchTrustee(poll, number, directory));
        }
        return all;
    }

    /** Takes steps in turns until none is left at the present time. */
    static void settle(List<BenchTrustee> trustees) throws InterruptedException {
        for (int turn = 0; turn < 100; turn++) {
            boolean hasMoved = false;
            for (BenchTrustee trustee : trustees) {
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
        round = new TrusteeRound(this, seeds);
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
        return poll.bench.now().plus(clockAhead);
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
            return (R) lie.apply(query, poll.bench.query(query));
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
