package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Metrics;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.claims.SchoolCosts.Bill;
import org.tallystick.examples.claims.SchoolCosts.Claim;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;
import org.tallystick.spi.storage.StorageException;

/** Tests missing stores, custody without consent, and cancellable erasure orders. */
class TrueReceiptsIT extends CustodianClusterFixture {
    private ErasureReceipt receipt(long order) {
        return node(TOWN).query(new ReceiptOf(order)).join().orElseThrow();
    }

    private void awaitHealth(int node, String part) {
        until(() -> node(node).health().describe().contains(part));
    }

    private void unmount(int node, String... parts) throws IOException {
        for (String part : parts) {
            Files.move(
                    home(node).resolve(part),
                    Files.createTempDirectory(directory, "away").resolve(part));
        }
    }

    @Test
    void aCustodianWithoutItsVolumeConfirmsNothingUntilTheLossIsDeclaredAndTheReceiptShowsIt() throws IOException {
        Hash first = claim(0);
        Hash second = claim(0);
        Path volume = home(ARCHIVE).resolve("attachments");
        byte[] olderCount = Files.readAllBytes(volume.resolve("file-count"));
        Hash stays = claim(0);
        Files.move(volume, directory.resolve("volume"));
        awaitHealth(ARCHIVE, "Mount it again");
        awaitMissing(erase(first), "archive");
        Files.move(directory.resolve("volume"), volume);
        until(() -> receipt(1).isComplete());
        assertThat(file(ARCHIVE, first)).isEmpty();

        cluster.stop(ARCHIVE);
        Files.write(volume.resolve("file-count"), olderCount);
        assertThatThrownBy(() -> open(ARCHIVE)).hasMessageContaining("older copy");
        unmount(ARCHIVE, "attachments");
        byte[] vault = Files.readAllBytes(home(ARCHIVE).resolve("vault"));
        StorageException rejection = catchThrowableOfType(StorageException.class, () -> open(ARCHIVE));
        assertThat(rejection.kind()).isEqualTo(StorageException.Kind.LOST);
        assertThat(home(ARCHIVE).resolve("vault")).hasBinaryContent(vault);

        unmount(ARCHIVE, "vault", "store", "store.witness"); // only the chain now shows that it held attachments
        long order = erase(second);
        open(ARCHIVE);
        awaitHealth(ARCHIVE, "declare-loss=");
        awaitMissing(order, "archive");
        String code = lossCodeIn(node(ARCHIVE).health().describe());
        open(ARCHIVE, node -> node.declareLoss(code));
        awaitMissing(order);
        assertThat(receipt(order).withLoss())
                .extracting(Custodian::organisation)
                .containsExactly("archive");
        assertThat(receipt(order).isComplete()).isFalse();
        until(() -> file(ARCHIVE, stays).isPresent());
    }

    /** Two custodians sign for attachments that do not exist. */
    private void registerFakes(DataClass of, int count, int... signers) {
        DepositTerms terms = new DepositTerms(
                "Bill",
                of,
                id(PARENT),
                id(PARENT),
                Optional.empty(),
                node(TOWN).now().plusSeconds(600));
        IntStream.range(0, count)
                .mapToObj(i -> {
                    Hash root = Sha256.hash(Bytes.utf8("fake " + i));
                    byte[] message = new Deposit(terms, root, List.of())
                            .message(node(TOWN).chainId())
                            .toArray();
                    List<TransactionSignature> custody = IntStream.of(signers)
                            .mapToObj(node -> new TransactionSignature(
                                    nodeKey(node).publicKey(), nodeKey(node).sign(message)))
                            .toList();
                    Attachment<Bill> fake = bill(0);
                    fake.deposited(new Deposit(terms, root, custody));
                    return new Claim(fake, Amount.ZERO);
                })
                .forEach(claim -> call(PARENT, claim));
    }

    @Test
    void attachmentsThatDoNotExistAreNoDutyWithoutConsentAndWithItDelayOnlyTheirOrganisation() throws IOException {
        DataClass fakes = new DataClass("neighbour", BENEFITS.name());
        open(TOWN, node -> node.holdFor("neighbour"));
        cluster.decide(new SetClass(fakes, 1, 0, custodianKeys()));
        until(() -> node(TOWN).query(new RulesOf(fakes)).join().present().size() == 2);
        registerFakes(fakes, 20, TOWN, NEIGHBOUR);
        awaitHealth(TOWN, "lacks 20 of the attachments that it stores for neighbour");
        until(() -> node(NEIGHBOUR).operations().peers().size() == 2
                && node(ARCHIVE).operations().peers().size() == 2);
        Hash real = claim(0);
        until(() -> node(ARCHIVE).attachments().usage().unnamed() == 0);
        assertThat(node(ARCHIVE).attachments().usage().missing()).isLessThan(20);

        cluster.stop(ARCHIVE);
        Files.delete(file(ARCHIVE, real).orElseThrow());
        open(ARCHIVE, node -> node.holdFor("neighbour"));
        until(() -> file(ARCHIVE, real).isPresent()
                && node(ARCHIVE).attachments().usage().missing() == 20);
    }

    @Test
    void theScheduledAuditReportsACopyThatAnotherCustodianLacksAndRepairsItsOwn() throws IOException {
        Hash id = claim(200_000);
        cluster.stop(ARCHIVE);
        open(NEIGHBOUR, node -> node.auditEvery(Duration.ofSeconds(1)));
        awaitHealth(NEIGHBOUR, "The custodian archive did not show its copy of 1 ");
        assertThat(node(NEIGHBOUR).operations().metrics().series())
                .filteredOn(series -> series.family().equals("tallystick_attachments_missing_elsewhere"))
                .extracting(Metrics.Series::value)
                .containsExactly(1.0);
        open(ARCHIVE);
        until(() -> node(NEIGHBOUR).attachments().usage().missingElsewhere() == 0);

        Path corruptFile = file(NEIGHBOUR, id).orElseThrow();
        Files.write(corruptFile, new byte[(int) Files.size(corruptFile)]);
        until(() -> !Files.exists(corruptFile) || copies(id) > 1);
        assertThat(read(NEIGHBOUR, id).child()).isEqualTo(CHILD);
    }

    private long copies(Hash id) throws IOException {
        try (Stream<Path> files = Files.list(home(NEIGHBOUR).resolve("attachments"))) {
            return files.filter(file -> file.toString().contains(id.toHex())).count();
        }
    }

    @Test
    void anOrderTakesEffectAfterItsPeriodUnlessCancelled() {
        setCancellationHours(48);
        Hash stays = claim(0);
        Hash goes = claim(0);
        long mistaken = erase(stays);
        long meant = erase(goes);
        assertThat(read(NEIGHBOUR, goes).child()).isEqualTo(CHILD);
        assertThat(pendingOrders()).isEqualTo(2);
        cancelOrder(mistaken);
        assertThat(pendingOrders()).isEqualTo(1);
        later(Duration.ofHours(49), TOWN, NEIGHBOUR, ARCHIVE);
        until(() -> receipt(meant).isComplete());
        assertThat(pendingOrders()).isZero();
        assertThat(file(ARCHIVE, goes)).isEmpty();
        assertThat(read(ARCHIVE, stays).child()).isEqualTo(CHILD);

        assertThat(metric("shortened_timestamp_seconds")).isZero();
        call(
                OFFICER,
                new KeepUntil(stays, node(TOWN).now().plus(Duration.ofHours(49)).truncatedTo(ChronoUnit.SECONDS)));
        assertThat(metric("shortened_timestamp_seconds")).isPositive();
    }

    private double pendingOrders() {
        return metric("pending_orders");
    }

    private double metric(String name) {
        return node(TOWN).operations().metrics().series().stream()
                .filter(series -> series.family().equals("tallystick_attachments_" + name))
                .mapToDouble(series -> series.value())
                .sum();
    }
}
