package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.examples.claims.SchoolCosts.Bill;
import org.tallystick.examples.claims.SchoolCosts.Claim;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;

class FaultyCustodiansIT extends CustodianClusterFixture {
    @Test
    void withoutCustodyOrWithAnothersNoCallNamesAnAttachment() {
        Attachment<Bill> bill = bill(0);
        node(TOWN).attachments().deposit(id(PARENT), bill).join();
        Deposit real = bill.deposit();
        DepositTerms stolen = new DepositTerms(
                "Bill",
                BENEFITS,
                id(COURT),
                id(PARENT),
                Optional.empty(),
                real.terms().validUntil());
        IntFunction<TransactionSignature> by = node -> new TransactionSignature(
                nodeKey(node).publicKey(),
                nodeKey(node).sign(real.message(node(TOWN).chainId()).toArray()));
        Stream.concat(
                        Stream.of(new Deposit(stolen, real.root(), real.custody())),
                        Stream.of(List.of(TOWN, TOWN), List.of(TOWN, AUDITOR), List.of(NEIGHBOUR, ARCHIVE))
                                .map(signers -> new Deposit(
                                        real.terms(),
                                        real.root(),
                                        signers.stream().map(by::apply).toList())))
                .forEach(forged -> {
                    Attachment<Bill> other = bill(0);
                    other.deposited(forged);
                    assertThatThrownBy(() -> call(PARENT, new Claim(other, Amount.ZERO)))
                            .hasMessageContaining("needs two");
                });
        assertThatThrownBy(() -> call(COURT, new Claim(bill, Amount.ZERO))).hasMessageContaining("another sender");
        assertThatThrownBy(() -> call(COURT, new Confirm(0, Hash.ZERO))).hasMessageContaining("Only a custodian");
        cluster.stop(NEIGHBOUR);
        cluster.stop(ARCHIVE);
        until(() -> node(TOWN).operations().peers().isEmpty());
        assertThatThrownBy(() -> claim(0)).hasMessageContaining("too few custodians");
    }

    @Test
    void oneThatKeepsOnlyTheCommitmentOrOffersOtherBytesIsNamedAndPassedOver() throws Exception {
        Hash id = claim(0);
        Hash other = claim(5);
        cluster.stop(ARCHIVE);
        Files.delete(file(ARCHIVE, id).orElseThrow());
        Path swapped = file(ARCHIVE, other).orElseThrow();
        Files.move(swapped, Path.of(swapped.toString().replace(other.toHex(), id.toHex())));
        open(ARCHIVE);
        until(() -> node(TOWN).attachments().audit(other).isEmpty());
        Files.delete(file(NEIGHBOUR, id).orElseThrow());
        assertThat(node(TOWN).attachments().audit(id))
                .extracting(Custodian::organisation)
                .containsExactly("neighbour", "archive");
        openAuditor();
        for (int i = 0; i < 10; i++) {
            assertThat(read(AUDITOR, id).scan().open()).isEmpty();
        }
        until(() -> file(NEIGHBOUR, id).isPresent());
    }

    @Test
    void aNonCustodianGetsNothingWithoutAReadersKeyOrAfterItsRoleHasEnded() throws Exception {
        Hash id = claim(1_000_000);
        openAuditor();
        assertThat(node(AUDITOR).attachments().audit(id)).hasSize(3);
        assertThatThrownBy(() -> node(AUDITOR).attachments().read(id, id(PARENT), "", COURT))
                .hasMessageContaining("needs the reader's keys");
        InputStream remote = read(AUDITOR, id).scan().open();
        InputStream local = read(TOWN, id).scan().open();
        assertThat(remote.readNBytes(100_000)).hasSize(100_000);
        cluster.decide(new AccessContract.Revoke(new AccessContract.Holder("caseworker", id(OFFICER), "town")));
        cluster.awaitSameHead();
        Stream.of(local, remote)
                .forEach(in -> assertThatThrownBy(in::readAllBytes).hasMessageContaining("may not read"));
    }

    @Test
    void aTransferSurvivesACustodianRestart() throws Exception {
        Hash id = claim(1_000_000);
        cluster.stop(NEIGHBOUR);
        cluster.stop(ARCHIVE);
        openAuditor();
        InputStream scan = read(AUDITOR, id).scan().open();
        scan.skipNBytes(400_000);
        open(TOWN);
        assertThat(scan.readAllBytes()).hasSize(600_000);
    }

    @Test
    void aFloodThatNoCallNamesMeetsItsQuotaAndIsGoneAfterAnHour() {
        List<Boolean> taken = IntStream.range(0, 520)
                .mapToObj(i -> node(NEIGHBOUR)
                        .attachments()
                        .deposit(id(COURT), bill(0).keptFor("town"))
                        .handle((done, fault) -> fault == null))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        assertThat(Collections.frequency(taken, true)).isEqualTo(500);
        Hash stays = claim(0);
        later(Duration.ofMinutes(61), TOWN, NEIGHBOUR);
        until(() -> node(TOWN).attachments().usage().count() == 1
                && node(NEIGHBOUR).attachments().usage().count() == 1);
        assertThat(read(NEIGHBOUR, stays).child()).isEqualTo(CHILD);
    }

    /** The same custodian is malicious: it confirmed the erasure but kept a copy of its directory. */
    @Test
    void aCopyFromBeforeTheOrderIsErasedBeforeItServesThoughNoReceiptCanShowThatItExists() throws Exception {
        Hash id = claim(0);
        cluster.stop(ARCHIVE);
        try (Stream<Path> all = Files.walk(home(ARCHIVE))) {
            for (Path source : all.toList()) {
                Files.copy(
                        source, directory.resolve("copy").resolve(home(ARCHIVE).relativize(source)));
            }
        }
        open(ARCHIVE);
        LedgerAttachments.OpenAttachment stillOpen = node(TOWN).attachments().read(id, id(PARENT), "");
        awaitMissing(erase(id));
        assertThatThrownBy(() -> stillOpen.disclose("iban")).hasMessageContaining("erased");
        cluster.stop(ARCHIVE);
        Files.move(home(ARCHIVE), directory.resolve("honest"));
        Files.move(directory.resolve("copy"), home(ARCHIVE));
        assertThat(file(ARCHIVE, id)).isPresent();
        open(ARCHIVE);
        until(() -> node(ARCHIVE).health().describe().contains("declare-loss="));
        until(() -> file(ARCHIVE, id).isEmpty());
        assertThatThrownBy(() -> read(ARCHIVE, id)).hasMessageContaining("erased by order 1");
    }
}
