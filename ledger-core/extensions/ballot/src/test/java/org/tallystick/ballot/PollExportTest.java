package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.ProofResult;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.PollId;
import org.tallystick.ballot.internal.record.HarnessPollQueries;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Bytes;
import org.tallystick.model.KeyProof;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.Generators;

/** Exports of a poll with two ballots, from a node whose proofs have the rows that a test chooses. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PollExportTest {
    private final PollFixture poll = new PollFixture();
    private final List<Overview> byTurnout = new ArrayList<>();

    @BeforeAll
    void voteTwice() throws ContractRevert {
        byTurnout.add(poll.reach(Phase.OPEN).harness.query(new OverviewOf(poll.id)));
        for (int voter = 0; voter < 2; voter++) {
            poll.vote(voter, 0);
            byTurnout.add(poll.harness.query(new OverviewOf(poll.id)));
        }
    }

    private static Claim headOf(String id, Head head) {
        StateMap<PollId, Head> heads = new Poll().heads();
        KeyProof unchecked = new KeyProof(new KeyProof.Found(), List.of());
        return new Claim.Held("poll", heads.stateKey(new PollId(id)), Optional.of(heads.encode(head)), unchecked);
    }

    private Optional<PollExport> export(String id, Claim... proven) {
        PollQueries rows = new HarnessPollQueries(poll.harness);
        Proof proof = new Proof(List.of(), new Generators(1).header(), Bytes.EMPTY, Optional.empty(), List.of(proven));
        LedgerState state = stub(LedgerState.class, arguments -> rows.query((Query<?>) arguments[0]));
        Ledger node = stub(
                Ledger.class,
                arguments ->
                        arguments == null ? state : CompletableFuture.completedFuture(new ProofResult.Created(proof)));
        return PollExport.of(node, id);
    }

    private static <T> T stub(Class<T> type, Function<Object[], Object> queryResult) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (stub, method, arguments) -> queryResult.apply(arguments)));
    }

    private PollExport provenAt(int turnout) {
        return export(poll.id, headOf(poll.id, byTurnout.get(turnout).head())).orElseThrow();
    }

    @Test
    void theRecordEndsWhereItsProofSaysAlthoughTheStateIsFurther(@TempDir Path directory) throws IOException {
        PollExport export = provenAt(1);

        Path file = Files.write(directory.resolve("poll.bel"), export.open().readAllBytes());

        assertThat(export.head()).isEqualTo(byTurnout.get(1).head());
        assertThat(((PollVerifier.Valid) PollVerifier.verify(file, 1)).differenceFrom(byTurnout.get(1)))
                .isEmpty();
    }

    @Test
    void aBeginningIsTheRecordOfThatTurnout() {
        for (int turnout = 0; turnout <= 2; turnout++) {
            assertThat(provenAt(2).upTo(turnout).open())
                    .hasSameContentAs(provenAt(turnout).open());
        }
        assertThatIllegalArgumentException().isThrownBy(() -> provenAt(1).upTo(2));
        assertThatIllegalArgumentException().isThrownBy(() -> provenAt(1).upTo(-1));
    }

    @Test
    void aProofWithoutThePollsOwnHeadGivesNoRecord() {
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(() -> export(
                        poll.id, headOf("Another2345678", byTurnout.get(2).head())))
                .withMessageContaining("lacks the head");
    }

    @Test
    void aPollWithoutAnElectionHasNoRecord() throws ContractRevert {
        PollDraft draft = new PollDraft();
        draft.id = "Another2345678";
        new PollFixture(poll.harness, draft).reach(Phase.PROPOSED);

        assertThat(export(draft.id)).isEmpty();
    }
}
