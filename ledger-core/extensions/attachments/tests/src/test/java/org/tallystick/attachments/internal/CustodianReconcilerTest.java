package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.SaltSource;

/** Single rounds, run by hand. */
class CustodianReconcilerTest {
    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private CustodianContext parts;
    private CustodianReconciler round;

    @BeforeEach
    void assemble() throws IOException {
        parts = ScriptedCustodian.assemble(link, time);
        UnreferencedDeposits unnamed = new UnreferencedDeposits(parts.files());
        Replicator replicator = new Replicator(parts, new AttachmentCopier(parts));
        round = new CustodianReconciler(
                parts,
                Set.of("archive"),
                new ErasureExecutor(parts, commitment -> false, commitment -> {}),
                new AttachmentRegistryScanner(
                        parts, unnamed, replicator, new CustodyAuditor(parts, Duration.ofDays(1))),
                new ExpiredDepositSweeper(parts, unnamed),
                new RetentionEnforcer(parts));
    }

    private void run() throws IOException {
        CompletableFuture<Boolean> hasWorkLeft = round.run();
        time.pass(Duration.ofSeconds(1));
        assertThat(hasWorkLeft).isCompletedWithValue(false);
    }

    @Test
    void theFirstRoundChecksInWithItsConsentsAndTheNextSendsNothing() throws IOException {
        assertThat(parts.lease().isCurrent()).isFalse();
        run();
        assertThat(parts.lease().isCurrent()).isTrue();
        assertThat(link.calls)
                .last()
                .isInstanceOfSatisfying(
                        CheckIn.class, checkIn -> assertThat(checkIn.holdsFor()).containsExactly("archive", "town"));

        link.calls.clear();
        run();
        assertThat(link.calls).isEmpty();
    }

    private Hash storeWithEntry(String name, Optional<Long> erasure) throws IOException {
        Hash terms = Sha256.hash(Bytes.utf8(name));
        Hash commitment = parts.files()
                .put(
                        "town",
                        ScriptedLink.NOW,
                        () -> {},
                        out -> AttachmentContent.write(terms, List.of(), SaltSource.SECURE, out))
                .commitment();
        AccountId person = new AccountId(terms);
        DepositTerms deposit =
                new DepositTerms("Bill", ScriptedLink.BENEFITS, person, person, Optional.empty(), ScriptedLink.NOW);
        link.entries.put(
                commitment,
                new Registration(
                        commitment,
                        deposit,
                        ScriptedLink.NOW,
                        ScriptedLink.NOW,
                        List.of(),
                        Optional.empty(),
                        erasure,
                        List.of()));
        return commitment;
    }

    @Test
    void theOrdersOfOthersDoNotDelayAStartAndAFileThatWasPutBackStillGoes() throws IOException {
        Hash stays = storeWithEntry("stays", Optional.empty());
        storeWithEntry("put back", Optional.of(1L));
        for (int order = 0; order < 1_000; order++) {
            link.order(ScriptedLink.ARCHIVE);
        }

        run();

        assertThat(parts.lease().isCurrent()).isTrue();
        assertThat(link.ordersRead).isZero();
        assertThat(parts.files().all()).containsExactly(stays);
    }

    @Test
    void anAbsenceCostsACheckIn() throws IOException {
        run();
        link.calls.clear();
        parts.lease().recordOutage();
        run();

        assertThat(link.calls).singleElement().isInstanceOf(CheckIn.class);
        assertThat(parts.lease().isCurrent()).isTrue();
    }

    @Test
    void aNodeThatNoClassNamesKeepsItsFilesAndWarnsOfThem() throws IOException {
        link.isInvited = false;
        run();
        assertThat(round.warnings()).isEmpty();

        parts.files()
                .put(
                        "town",
                        ScriptedLink.NOW,
                        () -> {},
                        out -> AttachmentContent.write(Hash.ZERO, List.of(), SaltSource.SECURE, out));
        link.clock = link.blockTime = ScriptedLink.NOW.plus(Duration.ofDays(1));
        run();

        assertThat(round.warnings()).singleElement().asString().contains("it has 1 attachments");
        assertThat(parts.files().all()).hasSize(1);
        assertThat(link.calls).isEmpty();
    }
}
