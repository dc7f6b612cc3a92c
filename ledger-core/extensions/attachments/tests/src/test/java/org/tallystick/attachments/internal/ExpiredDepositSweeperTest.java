package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.attachments.internal.ScriptedLink.NOW;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.attachments.SaltSource;

class ExpiredDepositSweeperTest {
    private static final Instant MUCH_LATER = NOW.plus(Duration.ofDays(1));

    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private SealedFiles files;
    private UnreferencedDeposits unnamed;
    private ExpiredDepositSweeper sweeper;
    private Hash deposit;

    @BeforeEach
    void depositWhatACallCanNameUntilNow() throws IOException {
        CustodianContext parts = ScriptedCustodian.assemble(link, time);
        files = parts.files();
        deposit = store(Hash.ZERO);
        unnamed = new UnreferencedDeposits(files);
        sweeper = new ExpiredDepositSweeper(parts, unnamed);
    }

    private Hash store(Hash terms) throws IOException {
        return files.put(
                        "town", NOW, () -> {}, out -> AttachmentContent.write(terms, List.of(), SaltSource.SECURE, out))
                .commitment();
    }

    private void sweep(Instant clock, Instant blockTime) throws IOException {
        link.clock = clock;
        link.blockTime = blockTime;
        CompletableFuture<Void> round = sweeper.sweep();
        time.pass(Duration.ofSeconds(1));
        assertThat(round).isCompleted();
    }

    @Test
    void aDepositIsErasedOnceAFinalBlockIsPastItsEnd() throws IOException {
        sweep(MUCH_LATER, NOW.plusMillis(1));

        assertThat(files.find(deposit)).isEmpty();
        assertThat(unnamed.all()).isEmpty();
        assertThat(link.calls).isEmpty();
    }

    @Test
    void aDepositThatIsOverdueOnlyByLedgerTimeIsKept() throws IOException {
        link.hostClock = Optional.of(NOW);
        sweep(MUCH_LATER, MUCH_LATER);

        assertThat(files.all()).containsExactly(deposit);
    }

    @Test
    void aDepositThatIsNotYetOverdueCostsNoBlock() throws IOException {
        sweep(NOW.plus(AttachmentsContract.DEPOSIT_TTL), NOW);

        assertThat(unnamed.all()).containsExactly(deposit);
        assertThat(link.calls).isEmpty();
    }

    @Test
    void aRecentFileThatARollbackLeftIsReportedUntilItIsErased() throws IOException {
        sweeper.startGracePeriod();
        sweep(NOW, NOW);
        assertThat(sweeper.warnings()).singleElement().asString().contains("does not name 1");

        time.pass(Duration.ofHours(1));
        sweep(NOW, NOW);
        assertThat(sweeper.warnings()).hasSize(1);
        assertThat(files.find(deposit)).isPresent();

        sweep(MUCH_LATER, MUCH_LATER);
        assertThat(sweeper.warnings()).isEmpty();
        assertThat(files.find(deposit)).isEmpty();
    }

    @Test
    void aDepositDuringTheGracePeriodIsNotReported() throws IOException {
        unnamed.remove(deposit);
        unnamed.add(
                deposit,
                new UnreferencedDeposits.Origin(new NodeId(ScriptedLink.SELF.publicKey()), new AccountId(Hash.ZERO)));
        sweeper.startGracePeriod();
        sweep(NOW, NOW);

        assertThat(sweeper.warnings()).isEmpty();
    }

    @Test
    void aWithdrawnDepositIsErasedAtOnce() throws IOException {
        link.withdrawals.add(new Withdrawal(1, Hash.ZERO, NOW));
        sweep(NOW, NOW);
        assertThat(files.find(deposit)).isPresent();

        link.withdrawals.add(new Withdrawal(2, Hash.ZERO, NOW));
        link.withdrawals.add(new Withdrawal(3, deposit, NOW));
        sweep(NOW, NOW);

        assertThat(files.find(deposit)).isEmpty();
        assertThat(unnamed.all()).isEmpty();
    }

    @Test
    void aCopyThatArrivesAfterItsWithdrawalWasReadIsErasedToo() throws IOException {
        store(deposit); // another file, so that the node reads withdrawals
        unnamed.addAllFiles();
        unnamed.remove(deposit);
        link.withdrawals.add(new Withdrawal(1, deposit, NOW));
        sweep(NOW, NOW);

        unnamed.addAllFiles();
        sweep(NOW, NOW);

        assertThat(files.find(deposit)).isEmpty();
    }

    @Test
    void aClockThatIsAheadErasesNothingAndCausesOnlyAFewBlocks() throws IOException {
        for (int round = 0; round < 20; round++) {
            sweep(MUCH_LATER, NOW);
        }

        assertThat(files.find(deposit)).isPresent();
        assertThat(link.calls).hasSize(10);
    }

    @Test
    void aDepositThatACallHasNamedStays() throws IOException {
        AccountId parent = new AccountId(Hash.ZERO);
        DepositTerms terms = new DepositTerms("Bill", ScriptedLink.BENEFITS, parent, parent, Optional.empty(), NOW);
        link.entries.put(
                deposit,
                new Registration(
                        deposit, terms, NOW, MUCH_LATER, List.of(), Optional.empty(), Optional.empty(), List.of()));
        sweep(MUCH_LATER, MUCH_LATER);

        assertThat(files.find(deposit)).isPresent();
        assertThat(unnamed.all()).isEmpty();
    }
}
