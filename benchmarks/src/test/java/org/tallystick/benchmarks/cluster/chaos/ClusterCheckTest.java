package org.tallystick.benchmarks.cluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.benchmarks.cluster.load.RequestHistory;
import org.tallystick.benchmarks.cluster.node.NodeView;
import org.tallystick.benchmarks.cluster.workload.Workload;
import org.tallystick.benchmarks.cluster.workload.WorkloadKind;
import org.tallystick.benchmarks.cluster.workload.WorkloadSpec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;

/** Each workload on its contract's real code: the check passes an honest node, and finds each kind of wrong one. */
@ParameterizedClass
@EnumSource(WorkloadKind.class)
class ClusterCheckTest {
    private static final AccountId TREASURY = new AccountId(FakeNodeView.hashOf("treasury", 0));
    private static final List<AccountId> ACCOUNTS = IntStream.range(0, 3)
            .mapToObj(index -> new AccountId(FakeNodeView.hashOf("account", index)))
            .toList();
    private static final AccountId SENDER = ACCOUNTS.get(0);

    private final Random random = new Random(1);
    private final RequestHistory book = new RequestHistory();

    @Parameter
    private WorkloadKind kind;

    private Workload workload;
    private FakeNodeView node;
    private Replay replay;

    @BeforeEach
    void prepare() throws Exception {
        workload = new WorkloadSpec(kind, 3, 0.99, 0.5).create(TREASURY, ACCOUNTS);
        node = newNode();
        replay = Replay.startingFrom(node, workload);
        replay.missing().forEachRemaining(call -> acknowledge(TREASURY, call));
    }

    @Test
    void anHonestNodePassesAndCanBeResumed() throws Exception {
        int reverted = 0;
        for (int i = 0; i < 100; i++) {
            int sender = i % ACCOUNTS.size();
            reverted += acknowledge(ACCOUNTS.get(sender), workload.write(sender, random))
                            .succeeded()
                    ? 0
                    : 1;
            Query<?> read = workload.read(random);
            book.recordRead(read, node.query(read));
        }
        Verdict verdict = check(node);
        assertThat(verdict.problems()).isEmpty();
        assertThat(verdict.passed()).isTrue();
        assertThat(verdict.readsChecked()).isEqualTo(100);
        assertThat(reverted > 0).as("some writes revert").isEqualTo(kind == WorkloadKind.SMALLBANK);

        Replay resumed = Replay.startingFrom(node, workload);
        assertThat(resumed.missing()).isExhausted();
        ClusterCheck second = new ClusterCheck(List.of(node), new RequestHistory(), resumed, node.height());
        assertThat(second.run(node.height(), List.of()).problems()).isEmpty();
    }

    @Test
    void aWriteWithoutAResponseCountsIfTheChainHasIt() throws Exception {
        book.indeterminate(node.commit(SENDER, workload.firstWrite()).id());
        book.indeterminate(FakeNodeView.hashOf("never final", 0));

        assertThat(check(node).problems()).isEmpty();
    }

    @Test
    void aLostAndADuplicatedWriteAreFound() throws Exception {
        book.settled(FakeNodeView.hashOf("lost", 0), true);
        node.append(List.of(acknowledge(SENDER, workload.firstWrite())));

        Verdict verdict = check(node);
        assertThat(verdict.lost()).isEqualTo(1);
        assertThat(verdict.duplicated()).isEqualTo(1);
        assertThat(verdict.passed()).isFalse();
    }

    @Test
    void aStateThatDoesNotFollowFromTheWritesIsFound() throws Exception {
        node.executeOutsideBlocks(SENDER, workload.firstWrite());

        Verdict verdict = check(node);
        assertThat(verdict.stateAsModelled()).isFalse();
        assertThat(verdict.problems()).anyMatch(problem -> problem.contains("should give"));
        assertThat(verdict.problems().stream().anyMatch(problem -> problem.contains("add up to")))
                .as("a deposit makes money, a transfer does not")
                .isEqualTo(kind == WorkloadKind.SMALLBANK);
    }

    @Test
    void aWriteThatWasRejectedOrReportedAsRevertedMustHaveNoEffect() throws Exception {
        book.settled(node.commit(SENDER, workload.firstWrite()).id(), false);
        book.rejected(node.commit(SENDER, workload.firstWrite()).id());

        Verdict verdict = check(node);
        assertThat(verdict.problems()).anyMatch(problem -> problem.contains("received an outcome that differs"));
        assertThat(verdict.rejectedButFinal()).isEqualTo(1);
    }

    @Test
    void aRevertWithoutCauseIsFound() throws Exception {
        BlockSummary.Content call =
                new BlockSummary.Content(SENDER, workload.codec().encode(workload.firstWrite()));
        BlockSummary.Entry entry = new BlockSummary.Entry(FakeNodeView.hashOf("reverted", 0), false, Optional.of(call));
        node.append(List.of(entry));
        book.settled(entry.id(), false);

        assertThat(check(node).problems()).anyMatch(problem -> problem.contains("should have succeeded"));
    }

    @Test
    void aStaleReadAndOneFromTheFutureAreFound() throws Exception {
        Query<?> written = workload.model().scanQuery(0);
        ControlResponse.Value before = node.query(written);
        acknowledge(SENDER, workload.firstWrite());
        book.recordRead(written, new ControlResponse.Value(node.height(), before.encoded()));
        book.recordRead(written, new ControlResponse.Value(node.height() + 1, before.encoded()));

        assertThat(check(node).problems())
                .satisfiesExactly(
                        problem -> assertThat(problem).startsWith("a read at height " + node.height()),
                        problem -> assertThat(problem).startsWith("1 reads were answered at heights"));
    }

    @Test
    void aNodeThatDisagreesWithTheFirstIsFound() throws Exception {
        FakeNodeView other = newNode();
        Replay.startingFrom(other, workload).missing().forEachRemaining(call -> other.commit(TREASURY, call));
        other.append(List.of(acknowledge(SENDER, workload.firstWrite())));

        Verdict verdict = check(node, other);
        assertThat(verdict.rootsEqual()).isFalse();
        assertThat(verdict.stateAsModelled()).isFalse();
    }

    private FakeNodeView newNode() {
        return new FakeNodeView(kind.contract().orElseGet(TokenContract::new));
    }

    private BlockSummary.Entry acknowledge(AccountId sender, Call<?> call) {
        BlockSummary.Entry entry = node.commit(sender, call);
        book.settled(entry.id(), entry.succeeded());
        return entry;
    }

    private Verdict check(NodeView... nodes) throws InterruptedException {
        return new ClusterCheck(List.of(nodes), book, replay, 0).run(node.height(), List.of());
    }
}
