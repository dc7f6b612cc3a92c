package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.LogRoot;
import org.tallystick.contract.attachments.AttachmentRecords.LogRootOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetHold;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.claims.SchoolCosts.Bill;
import org.tallystick.examples.claims.SchoolCosts.Claim;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;
import org.tallystick.proof.Disclosure;

/** The GDPR duties of {@code features/attachments.md}, one test each. */
class PersonalDataIT extends CustodianClusterFixture {
    @Test
    void aBillIsHeldEncryptedReadForAPurposeAndShownInPart() throws Exception {
        Path file = Files.write(directory.resolve("scan"), AesGcm.random(10_000_000));
        Ledger ledger = node(TOWN);
        AccountClient parent = ledger.account(PARENT);
        AccountId caseworker = id(OFFICER);
        Bill bill = new Bill("Saartje Jansen", "NL00TEST0123456789", () -> Files.newInputStream(file));
        Hash id = parent.call(new Claim(Attachment.of(bill), Amount.of(5_000)))
                .join()
                .value();
        Bill read = ledger.attachments().read(id, caseworker, "assessment").as(Bill.class);
        assertThat(Sha256.hash(read.scan().open().readAllBytes())).isEqualTo(Sha256.hash(Files.readAllBytes(file)));
        assertThatThrownBy(() -> ledger.attachments().read(id, caseworker, "curiosity"))
                .hasMessageContaining("may not read");
        assertThatThrownBy(() -> ledger.attachments().read(id, id(cluster.governorKey(0)), "assessment"))
                .hasMessageContaining("may not read");
        Disclosure iban = ledger.attachments().read(id, parent.id(), "").disclose("iban");
        assertThat(iban.isOf(id)).isTrue();
        assertThat(new Disclosure(
                                "iban",
                                "\"other\"",
                                iban.salt(),
                                iban.index(),
                                iban.count(),
                                iban.path(),
                                iban.root(),
                                iban.terms())
                        .isOf(id))
                .isFalse();
        cluster.stopAll();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path onDisk : all.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(onDisk, StandardCharsets.ISO_8859_1).contains(CHILD))
                        .as("%s", onDisk)
                        .isFalse();
            }
        }
    }

    @Test
    void aPersonSeesWhoHasReadAtAnyCustodianAndTheDaysRootIsOnTheLedger() {
        Hash id = claim(0);
        read(NEIGHBOUR, id);
        cluster.stop(ARCHIVE);
        LedgerAttachments.Holding mine =
                node(TOWN).attachments().about(id(PARENT), Optional.empty()).get(0);
        assertThat(mine.readings())
                .singleElement()
                .matches(reading -> reading.reader().equals(id(OFFICER))
                        && reading.purpose().equals("assessment"));
        assertThat(mine.unanswered()).extracting(Custodian::organisation).containsExactly("archive");
        later(Duration.ofDays(2), TOWN, NEIGHBOUR);
        long day = AttachmentsContract.dayOf(mine.readings().get(0).at());
        assertThat(node(NEIGHBOUR).attachments().readings(LocalDate.ofEpochDay(day)))
                .isEqualTo(mine.readings());
        until(() -> node(TOWN)
                .query(new LogRootOf(id(nodeKey(NEIGHBOUR)), day))
                .join()
                .equals(Optional.of(new LogRoot(
                        1, MerkleTree.leafHash(mine.readings().get(0).line())))));
    }

    @Test
    void aNewerVersionReplacesAnOlderOneWhichAMajorityCanErase() {
        Hash old = claim(0);
        assertThatThrownBy(() -> call(COURT, new Claim(bill(0).about(id(PARENT)).replacing(old), Amount.ZERO)))
                .hasMessageContaining("controller");
        Hash newer = call(PARENT, new Claim(bill(0).replacing(old), Amount.ZERO));
        assertThatThrownBy(() -> call(PARENT, new Claim(bill(0).replacing(old), Amount.ZERO)))
                .hasMessageContaining("newest version");
        assertThatThrownBy(() -> call(PARENT, new Erase(List.of(old)))).hasMessageContaining("controller");
        cluster.decide(new Erase(List.of(old)));
        awaitMissing(1);
        assertThat(node(TOWN).query(new EntryOf(old)).join().orElseThrow().replacedBy())
                .contains(newer);
        assertThat(node(TOWN)
                        .attachments()
                        .read(newer, id(PARENT), "")
                        .entry()
                        .terms()
                        .replaces())
                .contains(old);
    }

    @Test
    void expiredDataIsErasedUnlessFrozenAndASlowCustodianWaitsButServesNothingExpired() {
        Hash goes = claim(0);
        Hash frozen = claim(0);
        call(COURT, new SetHold(frozen, "case 12", true));
        assertThatThrownBy(() -> erase(frozen)).hasMessageContaining("frozen for the legal case \"case 12\"");
        assertThatThrownBy(() -> call(OFFICER, new SetHold(frozen, "case 12", false)))
                .hasMessageContaining("legal-hold");
        assertThatThrownBy(() -> cluster.decide(new Erase(List.of(frozen)))).hasMessageContaining("UnderLegalHold");
        later(Duration.ofDays(8 * 365), TOWN, NEIGHBOUR);
        open(ARCHIVE);
        awaitMissing(1, "archive");
        until(() -> node(ARCHIVE).health().describe().contains("has not ended by this node's clock"));
        assertThat(file(ARCHIVE, goes)).isPresent();
        assertThatThrownBy(() -> read(ARCHIVE, goes)).hasMessageContaining("erased");
        assertThat(node(ARCHIVE)
                        .attachments()
                        .read(frozen, id(PARENT), "")
                        .as(Bill.class)
                        .child())
                .isEqualTo(CHILD);
        assertThatThrownBy(() -> read(ARCHIVE, frozen))
                .as("the grant has ended")
                .hasMessageContaining("may not read");
        later(Duration.ofDays(8 * 365), TOWN, NEIGHBOUR, ARCHIVE);
        awaitMissing(1);
        assertThat(file(ARCHIVE, goes)).isEmpty();
        call(COURT, new SetHold(frozen, "case 12", false));
        awaitMissing(2);
    }

    @Test
    void aCustodianSignsOnlyWhenItsHostAndItsDatabaseHaveDeletedToo() throws Exception {
        Hash id = claim(0);
        AtomicBoolean deletes = new AtomicBoolean();
        SqlProjection lists = SqlProjection.embedded(directory).erasing("letters", "bill");
        try (var connection = lists.dataSource().getConnection();
                var sql = connection.createStatement()) {
            sql.execute("create table letters (bill varchar); insert into letters values ('" + id + "'), ('other')");
            open(
                    ARCHIVE,
                    node -> node.service(lists)
                            .onErased(order -> assertThat(deletes).isTrue()));
            awaitMissing(erase(id), "archive");
            until(() -> node(ARCHIVE).health().describe().contains("cannot confirm attachments"));
            assertThat(file(ARCHIVE, id)).isEmpty();
            awaitMissing(1, "archive");
            deletes.set(true);
            awaitMissing(1);
            assertThat(sql.executeUpdate("delete from letters")).isEqualTo(1);
        }
    }

    @Test
    void aNewCustodianFetchesItsReplicasAndAFormerOneIsStillAsked() {
        Hash id = claim(200_000);
        cluster.stop(ARCHIVE);
        call(
                OFFICER,
                new SetClass(
                        BENEFITS,
                        10,
                        0,
                        List.of(nodeKey(TOWN).publicKey(), nodeKey(AUDITOR).publicKey())));
        open(AUDITOR);
        until(() -> node(TOWN).attachments().audit(id).isEmpty());
        awaitMissing(erase(id), "archive");
        assertThat(file(NEIGHBOUR, id)).isEmpty();
    }

    record Careless(Bill bill) implements Call<Void> {}

    @Test
    void aPersonalRecordCannotBeStoredOnChain() {
        assertThatThrownBy(() -> new RecordContract("careless", 1) {
                    {
                        voidCall(Careless.class, (call, context) -> {});
                    }
                })
                .hasMessageContaining("write Attachment<Bill>");
    }
}
