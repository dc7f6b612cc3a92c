package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.DossierContract.AsPrivate;
import org.tallystick.application.DossierContract.AsPrivateDraft;
import org.tallystick.application.DossierContract.AsShared;
import org.tallystick.application.DossierContract.ChangesAfter;
import org.tallystick.application.DossierContract.CloseOrder;
import org.tallystick.application.DossierContract.Discard;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.DossierOf;
import org.tallystick.application.DossierContract.EnterReading;
import org.tallystick.application.DossierContract.EnterWrite;
import org.tallystick.application.DossierContract.FileVersion;
import org.tallystick.application.DossierContract.FollowOrder;
import org.tallystick.application.DossierContract.FollowedAfter;
import org.tallystick.application.DossierContract.HeadOf;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.DossierContract.IntentId;
import org.tallystick.application.DossierContract.JournalEntryOf;
import org.tallystick.application.DossierContract.MarkReceived;
import org.tallystick.application.DossierContract.Numbered;
import org.tallystick.application.DossierContract.PrivateDraft;
import org.tallystick.application.DossierContract.PrivateSheet;
import org.tallystick.application.DossierContract.SharedSheet;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.Shelved;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.DossierContract.WhileCurrent;
import org.tallystick.application.DossierContract.WhileLast;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.SchemaWording;

/** The contract against callers that send whatever its schema allows. */
@Tag("slow")
class DossierContractTest {
    private static final String TOWN = "town";
    private static final Hash ID = Sha256.hash(Bytes.utf8("dossier"));
    private static final Hash SESSION = Sha256.hash(Bytes.utf8("session"));
    private static final DossierId DOSSIER = new DossierId(TOWN, ID);
    private static final Office OFFICE = new Office("officer", TOWN);

    private final ContractTestHarness harness = new ContractTestHarness(new DossierContract());
    private final AccountId clerk = harness.grant(harness.account("clerk"), DossierContract.CLERK, TOWN);
    private final AccountId neighbour = harness.grant(harness.account("neighbour"), DossierContract.CLERK, "village");

    @BeforeEach
    void setClasses() throws ContractRevert {
        harness.grant(OFFICE.account(), AttachmentsContract.CONTROLLER, TOWN);
        for (Shelf shelf : List.of(Shelf.PRIVATE, Shelf.PRIVATE_GUARDED)) {
            harness.decide(new AttachmentRecords.SetClass(shelf.dataClass(TOWN), 60, 0, harness.custodians(TOWN)));
        }
    }

    private static <T extends Record> Attachment<T> about(T sheet) {
        return Attachment.of(sheet).about(new AccountId(ID)).keptFor(TOWN);
    }

    private static Shelved unguarded() {
        return new AsPrivate(about(new PrivateSheet("Kind", "{}", false, Blob.of(Bytes.EMPTY))));
    }

    private static Shelved guarded() {
        return new AsPrivateDraft(about(new PrivateDraft("Kind", "{}", false, Blob.of(Bytes.EMPTY))));
    }

    private static FileVersion filing(Shelved sheet, int base) {
        return new FileVersion(sheet, base, SESSION, Optional.empty(), Optional.empty());
    }

    private Adopt draft(int base) throws ContractRevert {
        Shelved sheet = guarded();
        int number = harness.call(clerk, filing(sheet, base));
        return new Adopt(new VersionId(DOSSIER, number), sheet.sheet().commitment());
    }

    private int current() throws ContractRevert {
        return harness.query(new HeadOf(DOSSIER)).orElseThrow().current();
    }

    private static void assertReverts(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ContractRevert.class,
                        revert -> assertThat(revert.code()).isEqualTo(code));
    }

    @Test
    void aSharedAttachmentBelongsToOneDossierWhichKeepsItsShelf() throws ContractRevert {
        Attachment<SharedSheet> sheet = about(new SharedSheet("Kind", "{}", false, Blob.of(Bytes.EMPTY)))
                .about(AttachmentsContract.addressee("village"));

        harness.call(clerk, filing(new AsShared(sheet, ID), 0));

        assertThat(current()).isEqualTo(1);
        assertThat(harness.query(new DossierOf(sheet.commitment()))).contains(ID);
        assertThat(harness.query(new DossierOf(SESSION))).isEmpty();
        assertReverts("Overtaken", () -> harness.call(clerk, filing(new AsShared(sheet, SESSION), 0)));
        assertReverts("WrongShelf", () -> harness.call(clerk, filing(unguarded(), 1)));
    }

    @Test
    void onlyAnOfficeWithTheRoleMakesADraftCount() throws ContractRevert {
        Adopt adopt = draft(0);
        AccountId controller = harness.grant(harness.account("alone"), AttachmentsContract.CONTROLLER, TOWN);

        assertReverts("NeedsApproval", () -> harness.call(clerk, adopt));
        assertReverts("NeedsApproval", () -> harness.call(controller, adopt));
        assertReverts("MissingRole", () -> harness.order(new Office("officer", "village"), adopt));
        assertReverts("NoDraft", () -> harness.order(OFFICE, new Adopt(adopt.version(), ID)));
        assertThat(current()).isZero();

        harness.order(OFFICE, adopt);
        assertThat(current()).isEqualTo(1);
        assertReverts("NoDraft", () -> harness.order(OFFICE, adopt));
        assertReverts("NoDraft", () -> harness.call(clerk, new Discard(adopt.version())));
    }

    @Test
    void aDraftThatIsOvertakenDiscardedOrPastItsTermIsNotAdopted() throws ContractRevert {
        Adopt overtaken = draft(0);
        harness.order(OFFICE, draft(0));
        Adopt discarded = draft(2);
        Adopt old = draft(2);
        harness.call(clerk, new Discard(discarded.version()));

        assertReverts("Overtaken", () -> harness.order(OFFICE, overtaken));
        assertReverts("NoDraft", () -> harness.order(OFFICE, discarded));
        assertReverts("MissingRole", () -> harness.call(neighbour, new Discard(old.version())));
        harness.advance(Duration.ofDays(61));
        assertReverts("NoDraft", () -> harness.order(OFFICE, old));
    }

    @Test
    void aClerkCannotFileAroundTheGuardOrForAnotherOrganisation() throws ContractRevert {
        harness.order(OFFICE, draft(0));

        assertReverts("WrongShelf", () -> harness.call(clerk, filing(unguarded(), 1)));
        assertReverts("MissingRole", () -> harness.call(neighbour, filing(guarded(), 1)));
        assertReverts("Overtaken", () -> harness.call(clerk, filing(guarded(), 0)));
    }

    @Test
    void guardsFollowTheCurrentAndTheLastVersion() throws ContractRevert {
        harness.order(OFFICE, draft(0));
        draft(1);

        harness.call(neighbour, new WhileCurrent(new VersionId(DOSSIER, 1)));
        harness.call(neighbour, new WhileLast(new VersionId(DOSSIER, 2)));
        assertReverts("Overtaken", () -> harness.call(clerk, new WhileCurrent(new VersionId(DOSSIER, 2))));
        assertReverts("Overtaken", () -> harness.call(clerk, new WhileLast(new VersionId(DOSSIER, 1))));
        assertThat(harness.query(new ChangesAfter(new Numbered(TOWN, 1))))
                .extracting(status -> status.id().number())
                .containsExactly(1, 2);
    }

    @Test
    void noVersionIsFiledWhileAnErasureWaits() throws ContractRevert {
        harness.decide(new AttachmentRecords.SetClass(
                Shelf.PRIVATE_GUARDED.dataClass(TOWN), 60, 72, harness.custodians(TOWN)));
        Adopt only = draft(0);
        long order = harness.order(OFFICE, new AttachmentRecords.Erase(List.of(only.commitment())));

        assertReverts("AwaitsErasure", () -> draft(0));
        harness.order(OFFICE, new AttachmentRecords.CancelErasure(order));
        draft(0);
    }

    @Test
    void anErasedVersionIsNotRevisedButItsIdCanBeUsedAgain() throws ContractRevert {
        Shelved first = unguarded();
        harness.call(clerk, filing(first, 0));
        harness.order(OFFICE, new AttachmentRecords.Erase(List.of(first.sheet().commitment())));

        assertReverts("Overtaken", () -> harness.call(clerk, filing(unguarded(), 1)));
        harness.call(clerk, filing(unguarded(), 0));
        assertThat(current()).isEqualTo(2);
    }

    @Test
    void aSessionMustHaveSeenWhatOtherSessionsHaveFiled() throws ContractRevert {
        Function<Long, FileVersion> ofOther =
                seen -> new FileVersion(guarded(), 0, ID, Optional.of(seen), Optional.empty());
        draft(0);

        assertReverts("IndexBehind", () -> harness.call(clerk, ofOther.apply(0L)));
        harness.call(clerk, ofOther.apply(1L));
        harness.call(clerk, ofOther.apply(1L)); // its own filings do not count
        assertReverts("IndexBehind", () -> harness.call(clerk, ofOther.apply(0L)));
    }

    @Test
    void aWriteIsEnteredOnceAndOnlyAtItsOrganisation() throws ContractRevert {
        AccountId key = harness.account("officer");
        Intent intent = new Intent(TOWN, "Answer", ID, 7, harness.now().plusSeconds(600), Optional.empty());
        EnterWrite write = new EnterWrite(harness.sign(key, intent), List.of(ID));
        IntentId id = new IntentId(key, 7);

        assertReverts("MissingRole", () -> harness.call(neighbour, write));
        assertReverts("NotEntered", () -> harness.call(clerk, new FollowOrder(DOSSIER, id)));
        harness.call(clerk, write);
        assertReverts("StatementRejected", () -> harness.call(clerk, write));
        assertReverts("NotEntered", () -> harness.call(neighbour, new FollowOrder(new DossierId("village", ID), id)));
        assertReverts("MissingRole", () -> harness.call(neighbour, new EnterReading(TOWN, key, "Look", List.of(ID))));

        harness.call(clerk, new FollowOrder(DOSSIER, id));
        harness.call(clerk, new FollowOrder(new DossierId(TOWN, SESSION), id));
        assertThat(harness.query(new JournalEntryOf(new Numbered(TOWN, 1)))
                        .orElseThrow()
                        .order())
                .as("an entry is not rewritten")
                .contains(ID);
        assertReverts("MissingRole", () -> harness.call(neighbour, new CloseOrder(DOSSIER)));
        harness.call(clerk, new CloseOrder(DOSSIER));
        assertThat(harness.query(new FollowedAfter(new DossierId(TOWN, Hash.ZERO))))
                .containsExactly(SESSION);
    }

    @Test
    void aTokenIsTakenOnce() throws ContractRevert {
        assertReverts("MissingRole", () -> harness.call(neighbour, new MarkReceived(DOSSIER, ID)));
        harness.call(clerk, new MarkReceived(DOSSIER, ID));
        assertReverts("AlreadyReceived", () -> harness.call(clerk, new MarkReceived(DOSSIER, SESSION)));
    }

    @Test
    void hasItsWordsInBothLanguages() {
        SchemaWording.check(new DossierContract(), "en", "nl");
    }
}
