package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/** No failure passes for a result, above all not a call that is final and was reverted. */
class ResultOrThrowTest {
    private static final Bytes ANSWER = Bytes.utf8("answer");
    private static final BlockRef BLOCK = new BlockRef(3, Hash.ZERO, Hash.ZERO, Instant.EPOCH);

    private static SubmitResult ended(Outcome outcome) {
        return new SubmitResult.Final(
                new Receipt(Hash.ZERO, 1, 0, outcome, 1, List.of(), Bytes.wrap(new byte[Receipt.SALT_SIZE])));
    }

    @Test
    void aCallThatFailedThrowsWithItsCode() {
        assertThat(ended(new Outcome.Succeeded(ANSWER)).resultOrThrow()).isEqualTo(ANSWER);
        SubmitResult reverted = ended(new Outcome.Reverted(new ContractId("shop"), "no-funds", Bytes.fromHex("0102")));
        assertThat(reverted.receiptOrThrow().succeeded()).isFalse();
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(reverted::resultOrThrow)
                .withMessageContaining("0102")
                .returns("no-funds", RevertedException::code);
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(ended(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES))::resultOrThrow)
                .returns("OUT_OF_RESOURCES", RevertedException::code);
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(ended(new Outcome.Failed(Outcome.Cause.EXCEPTION))::resultOrThrow)
                .withMessageContaining("it, or one that it called, threw an exception");
        assertThatExceptionOfType(SubmitException.class)
                .isThrownBy(new SubmitResult.Indeterminate(Hash.ZERO, "closed")::resultOrThrow)
                .withMessage("the outcome of transaction " + Hash.ZERO + " is unknown: closed");
        Rejection unlisted = new Rejection(Rejection.Reason.UNKNOWN_CONTRACT, "the ledger lists no contract book");
        assertThatExceptionOfType(SubmitException.class)
                .isThrownBy(new SubmitResult.Rejected(unlisted)::resultOrThrow)
                .withMessage("the transaction was rejected, UNKNOWN_CONTRACT: the ledger lists no contract book");
    }

    @Test
    void aQueryThatFailedThrowsWithItsCodeOrTheReason() {
        assertThat(new QueryResult.Answer(ANSWER, BLOCK).resultOrThrow()).isEqualTo(ANSWER);
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(new QueryResult.Reverted("no-entry", "none")::resultOrThrow)
                .returns("no-entry", RevertedException::code);
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(new QueryResult.Pruned(7, "removed")::resultOrThrow)
                .withMessageContaining("removed");
    }

    @Test
    void stateRecoveryAndProofThrowWithTheReason() {
        assertThat(new StateResult.Found(Optional.of(ANSWER), BLOCK).resultOrThrow())
                .contains(ANSWER);
        assertThat(new RecoveryResult.Recovered(BLOCK).resultOrThrow()).isEqualTo(BLOCK);
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(new StateResult.NotFinalYet("soon")::resultOrThrow)
                .withMessageContaining("soon");
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(new RecoveryResult.Rejected("too few")::resultOrThrow)
                .withMessageContaining("too few");
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(new ProofResult.Unknown("no such block")::resultOrThrow)
                .withMessageContaining("no such block");
    }
}
