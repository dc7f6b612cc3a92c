package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Club.Challenge;
import org.tallystick.application.Club.EraseDossiers;
import org.tallystick.application.Club.Remark;
import org.tallystick.application.DossierContract.AsListed;
import org.tallystick.application.DossierContract.AsShared;
import org.tallystick.application.DossierContract.FileVersion;
import org.tallystick.application.DossierContract.ListedSheet;
import org.tallystick.application.DossierContract.SharedSheet;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A club shares dossiers with a rival whose node is not a custodian. The club's auditor, whose node is a custodian, cannot read
 * them.
 *
 * @param clubs the running application of each node
 */
record SharingScenario(KitFixture fixture, List<Club> clubs) {
    private static final int SENDER = 0;
    private static final int THIRD = 1;
    private static final int RECEIVER = 2;
    private static final Challenge MATCH = new Challenge("Saturday at noon");

    private <R> R at(int node, BiFunction<Kit, Clerk, R> task) {
        fixture.awaitAllNodes();
        AtomicReference<R> result = new AtomicReference<>();
        clubs.get(node).asTask((kit, clerk) -> result.set(task.apply(kit, clerk)));
        return result.get();
    }

    private Version<Challenge> send() {
        Edit<Challenge> edit = Edit.create(MATCH).withFile(Bytes.utf8("map")).sharedWith("rival");
        return at(SENDER, (kit, clerk) -> clerk.file(edit));
    }

    private Optional<Challenge> foundAt(int node, Hash id) {
        return at(
                node,
                (kit, clerk) -> kit.dossiersOf("club").find(id, Challenge.class).map(Version::value));
    }

    void play(ApplicationClient preparer, ApplicationClient approver) {
        Version<Challenge> sent = send();

        assertThat(foundAt(SENDER, sent.id())).contains(MATCH);
        assertThat(foundAt(RECEIVER, sent.id())).contains(MATCH);
        Bytes file = at(RECEIVER, (kit, clerk) -> kit.dossiersOf("club").file(sent));
        assertThat(file).isEqualTo(Bytes.utf8("map"));
        assertTheThirdReadsNothing(sent);
        assertOnlyWhatIsSentArrives();
        assertAListedDossierInItsPlaceIsAbsent();
        assertTheCopyOutlivesAnErasure(sent, preparer, approver);
        assertWithheldIsNotAbsent();
    }

    private void assertTheThirdReadsNothing(Version<Challenge> sent) {
        assertThat(foundAt(THIRD, sent.id())).isEmpty();
        assertThatThrownBy(() -> fixture.ledger(THIRD)
                        .attachments()
                        .read(
                                sent.commitment(),
                                fixture.account(THIRD, KitOptions.SERVICE),
                                DossierContract.PURPOSE,
                                fixture.key(THIRD, KitOptions.SERVICE)))
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        revert -> assertThat(revert.code()).isEqualTo("MayNotRead"));
    }

    private void assertOnlyWhatIsSentArrives() {
        Hash kept = at(SENDER, (kit, clerk) -> clerk.file(Edit.create(MATCH)).id());
        assertThat(foundAt(RECEIVER, kept)).isEmpty();

        Hash nonsense = Secrets.random();
        Attachment<SharedSheet> sheet = Attachment.of(new SharedSheet("Challenge", "[1]", false, Blob.of(Bytes.EMPTY)))
                .about(AttachmentsContract.addressee("rival"));
        FileVersion filing =
                new FileVersion(new AsShared(sheet, nonsense), 0, Hash.ZERO, Optional.empty(), Optional.empty());
        at(SENDER, (kit, clerk) -> clerk.call(filing));
        assertThat(foundAt(RECEIVER, nonsense)).isEmpty();

        Edit<Remark> remark =
                Edit.create(new Remark(fixture.account(SENDER, "any"), "")).sharedWith("rival");
        assertThatThrownBy(() -> at(SENDER, (kit, clerk) -> clerk.file(remark)))
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    /** The receiver may not open it, and the auditor finds nonsense in it. A sender must not make either fail. */
    private void assertAListedDossierInItsPlaceIsAbsent() {
        Hash id = Secrets.random();
        Attachment<ListedSheet> sheet = Attachment.of(new ListedSheet("StaffName", "[1]", false, Blob.of(Bytes.EMPTY)))
                .about(new AccountId(id))
                .keptFor("club");
        FileVersion filing = new FileVersion(new AsListed(sheet), 0, Hash.ZERO, Optional.empty(), Optional.empty());
        at(SENDER, (kit, clerk) -> clerk.call(filing));
        assertThat(foundAt(RECEIVER, id)).isEmpty();
        assertThat(foundAt(THIRD, id)).isEmpty();
    }

    private void assertTheCopyOutlivesAnErasure(
            Version<Challenge> sent, ApplicationClient preparer, ApplicationClient approver) {
        at(RECEIVER, (kit, clerk) -> clerk.file(Edit.create(sent.id(), MATCH)));
        Hash order = preparer.prepare(new EraseDossiers(List.of(sent.id())));
        List<Hash> erased = at(
                SENDER, (kit, clerk) -> kit.orders().find(order).orElseThrow().erasures());
        assertThat(erased).containsExactly(sent.id());

        approver.approve(order);

        assertThat(foundAt(RECEIVER, sent.id())).isEmpty();
        List<Version<Challenge>> copies =
                at(RECEIVER, (kit, clerk) -> kit.dossiersOf("rival").search(Challenge.class, "saturday", 5));
        assertThat(copies).extracting(Version::value).containsExactly(MATCH);
    }

    private void assertWithheldIsNotAbsent() {
        Hash id = send().id();

        allowReadingUntil(Instant.EPOCH);
        assertThatThrownBy(() -> foundAt(RECEIVER, id)).hasCauseInstanceOf(LedgerBusyException.class);

        allowReadingUntil(Instant.parse("9999-12-31T23:59:59.999Z"));
        assertThat(foundAt(RECEIVER, id)).contains(MATCH);
    }

    private void allowReadingUntil(Instant end) {
        ReadGrant grant = new ReadGrant(DossierContract.CLERK, DossierContract.PURPOSE, end);
        fixture.decide(List.of(new AllowReading(Shelf.SHARED.dataClass("club"), grant)));
    }
}
