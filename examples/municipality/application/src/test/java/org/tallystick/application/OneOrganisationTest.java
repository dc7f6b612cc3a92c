package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.Ledger;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Club.AcceptVendors;
import org.tallystick.application.Club.ChangeIban;
import org.tallystick.application.Club.DraftFellows;
import org.tallystick.application.Club.EraseDossiers;
import org.tallystick.application.Club.Fellow;
import org.tallystick.application.Club.FellowNumbered;
import org.tallystick.application.Club.FindFellows;
import org.tallystick.application.Club.LeaveRemark;
import org.tallystick.application.Club.MyRemarks;
import org.tallystick.application.Club.PhotoOf;
import org.tallystick.application.Club.RegisterVendor;
import org.tallystick.application.Club.Remark;
import org.tallystick.application.Club.Stumble;
import org.tallystick.application.Club.TellName;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Page;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.KitOperations.CallTotal;
import org.tallystick.application.KitOperations.CallView;
import org.tallystick.application.KitOperations.EntryView;
import org.tallystick.application.KitOperations.FailureView;
import org.tallystick.application.KitOperations.FieldChange;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.OrderCalls;
import org.tallystick.application.KitOperations.OrderStanding;
import org.tallystick.application.KitOperations.OrderView;
import org.tallystick.application.KitOperations.ShowChange;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.KitOperations.ShowSteps;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.KitOperations.TouchView;
import org.tallystick.application.KitOperations.Visibility;
import org.tallystick.application.Orders.Standing;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The kit on one node, through its client. The tests share the node, and each has its own dossiers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OneOrganisationTest {
    private final List<Hash> ended = new CopyOnWriteArrayList<>();
    private final AtomicBoolean hooksFail = new AtomicBoolean();
    private final AtomicInteger failedHooks = new AtomicInteger();
    private Club club;
    private KitFixture fixture;
    private ApplicationClient anna;
    private ApplicationClient bram;

    @BeforeAll
    void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, this::newClub, "club");
        fixture.open(mandate -> mandate);
        anna = fixture.staff(0, "anna", "officer");
        bram = fixture.staff(0, "bram", "officer");
        anna.call(new TellName("Anna Aal"));
    }

    @AfterAll
    void close() {
        fixture.close();
    }

    private Club newClub() {
        club = new Club(this::hook);
        return club;
    }

    private void hook(Orders.Content order, Clerk clerk) {
        if (hooksFail.get()) {
            failedHooks.incrementAndGet();
            throw new IllegalStateException("not now");
        }
        ended.add(order.summary().order());
    }

    static void assertRejected(String reason, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(OperationRejectedException.class).hasMessage(reason);
    }

    private Hash draft(String number, String name) {
        return anna.prepare(new DraftFellows(List.of(new Fellow(number, name, "NL00OLD"))));
    }

    private Version<Fellow> admit(String number, String name) {
        bram.approve(draft(number, name));
        return anna.call(new FellowNumbered(number)).get(0);
    }

    @Test
    void aDraftCountsOnlyOnceAnotherPersonHasApproved() {
        Hash order = draft("100", "Zoë van Dam");
        assertThat(anna.call(new FellowNumbered("100"))).isEmpty();
        assertThat(bram.call(ListOrders.first(true)).orders())
                .extracting(Summary::order)
                .contains(order);
        assertRejected("SamePerson", () -> fixture.staff(0, "anna", "officer").approve(order));

        Summary done = bram.approve(order);

        assertThat(done.state()).isEqualTo(Standing.DONE);
        assertThat(done.preparer().orElseThrow().staff().name()).isEqualTo("Anna Aal");
        for (String text : List.of("zoe", "DAM Zoë", "zoe v", "100")) {
            assertThat(anna.call(new FindFellows(text))).as(text).hasSize(1);
        }
        assertThat(anna.call(new FindFellows("zoe damp"))).isEmpty();
        KitFixture.await("the hook", () -> ended.contains(order));
    }

    @Test
    void theApproverSeesTheDifferenceAndTheWarning() {
        Hash id = admit("110", "Bea").id();
        Hash order = anna.prepare(new ChangeIban(id, "NL99NEW"));

        OrderView view = bram.call(new ShowOrder(order));
        assertThat(view.changedFields()).isEqualTo(Map.of("iban", 1));
        assertThat(view.notes()).containsExactly(Orders.Note.warning("NewIban", "name", "Bea"));
        assertThat(view.totals()).extracting(CallTotal::name).containsExactly("Adopt", "KeepUntil");
        ShowSteps ofIban = new ShowSteps(order, 0, Optional.empty(), Optional.of("iban"), Optional.empty());
        CallView adopt = bram.call(ofIban).steps().get(0).calls().get(0);
        assertThat(adopt.change().orElseThrow().fields())
                .containsExactly(new FieldChange("iban", Optional.of("NL00OLD"), Optional.of("NL99NEW")));
    }

    @Test
    void ofTwoChangesOfOneVersionTheSecondFailsWithItsReason() {
        Hash id = admit("120", "Cor").id();
        Hash first = anna.prepare(new ChangeIban(id, "NL01"));
        Hash second = anna.prepare(new ChangeIban(id, "NL02"));
        bram.approve(second);

        assertThat(bram.approve(first).failed()).isEqualTo(1);
        FailureView failure =
                bram.call(ShowSteps.of(first, 0)).steps().get(0).failure().orElseThrow();
        assertThat(failure.text()).containsEntry("nl", "Dit is intussen gewijzigd.");
        assertThat(anna.call(new FellowNumbered("120")).get(0).value().iban()).isEqualTo("NL02");
        Optional<Instant> any = Optional.empty();
        ListOrders ofDossier = new ListOrders(
                Optional.of(false),
                Optional.of("change"),
                Optional.of(KitFixture.person("bram")),
                Optional.of(id),
                Optional.of(Instant.EPOCH),
                any,
                Optional.empty());
        assertThat(anna.call(ofDossier).orders())
                .extracting(Summary::order)
                .hasSize(2)
                .contains(second);
    }

    @Test
    void aUniqueValueIsRejectedAndStaffTakeItFromADraft() {
        Hash stale = draft("130", "First");
        Hash id = admit("130", "Second").id();

        assertThat(bram.approve(stale).failed()).isEqualTo(1);
        assertThatThrownBy(() -> draft("130", "Third"))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.values())
                                .isEqualTo(Map.of("index", "number", "dossier", id.toHex())));
        Fellow twin = new Fellow("131", "Twin", "");
        assertRejected("AlreadyInUse", () -> anna.call(new DraftFellows(List.of(twin, twin))));
    }

    @Test
    void ofConcurrentRegistrationsOfOneNameOneWinsAndIsADraft() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(6);
        List<CompletableFuture<Boolean>> attempts = IntStream.range(0, 6)
                .mapToObj(unused -> fixture.nonMember(0))
                .map(vendor -> CompletableFuture.runAsync(() -> vendor.call(new RegisterVendor("Bakker")), threads)
                        .handle((done, rejection) -> rejection == null))
                .toList();
        assertThat(attempts.stream().filter(CompletableFuture::join)).hasSize(1);
        threads.shutdown();

        assertThat(bram.approve(anna.prepare(new AcceptVendors())).done()).isEqualTo(1);
        assertRejected("NothingToDo", () -> anna.call(new AcceptVendors()));
    }

    @Test
    void aWriteActsOnceAlsoAcrossARestartAndHooksAreRepeated() {
        ApplicationClient visitor = fixture.nonMember(0);
        LeaveRemark remark = new LeaveRemark("once", Optional.empty());
        SignedWrite signed = visitor.sign(remark);
        assertThat(visitor.send(remark, signed)).isEqualTo(visitor.send(remark, signed));
        DraftFellows ofStaff = new DraftFellows(List.of(new Fellow("140", "Dirk", "")));
        SignedWrite signedByStaff = anna.sign(ofStaff);
        Hash order = anna.submit(anna.send(ofStaff, signedByStaff));
        hooksFail.set(true);
        bram.approve(order);
        KitFixture.await("a failed hook", () -> failedHooks.get() > 0);

        fixture.start(0);
        hooksFail.set(false);

        assertRejected("AlreadyReceived", () -> visitor.send(remark, signed));
        assertRejected("AlreadyReceived", () -> anna.send(ofStaff, signedByStaff));
        SignedWrite other = new SignedWrite(
                "{\"text\":\"other\"}", signed.salt(), signed.number(), signed.validUntil(), signed.signatures());
        assertRejected("NumberUsed", () -> visitor.send(remark, other));
        assertThat(visitor.call(new MyRemarks())).containsExactly("once");
        KitFixture.await("the hook", () -> ended.contains(order));
    }

    @Test
    void aReadersTokenAuthorisesNoWrite() {
        ApplicationClient visitor = fixture.nonMember(0);
        LeaveRemark remark = new LeaveRemark("mine", Optional.empty());
        SignedWrite signed = visitor.sign(remark);
        SignedWrite unsigned = new SignedWrite(signed.body(), signed.salt(), 1, signed.validUntil(), List.of());
        SignedWrite altered = new SignedWrite(
                "{\"text\":\"other\"}", signed.salt(), signed.number(), signed.validUntil(), signed.signatures());

        assertRejected("WrongSignature", () -> visitor.send(remark, unsigned));
        assertRejected("WrongSignature", () -> visitor.send(remark, altered));
        assertRejected("WrongSignature", () -> fixture.nonMember(0).send(remark, signed));
        assertRejected("WrongSignature", () -> visitor.send(new RegisterVendor("mine"), signed));
        assertRejected("NotAllowed", () -> visitor.call(new FindFellows("")));
        assertRejected("NotAllowed", () -> visitor.call(ListJournal.first(Optional.empty())));
        assertThat(visitor.call(new MyRemarks())).isEmpty();
    }

    @Test
    void errorsQuoteNoInput() {
        ApplicationClient visitor = fixture.nonMember(0);
        assertThatThrownBy(() -> visitor.call(new LeaveRemark("x".repeat(41), Optional.empty())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("LeaveRemark.text must have at most 40 bytes");
        assertThatThrownBy(() -> visitor.call(new Stumble("123456782")))
                .hasMessageContaining("INTERNAL")
                .hasMessageNotContaining("123456782");
    }

    @Test
    void theJournalHasWhoChangedAndWhoSawADossier() {
        Hash id = admit("150", "Eva").id();
        bram.call(new FindFellows("eva"));
        bram.call(new FindFellows("eva"));
        Hash order = anna.call(new ChangeIban(id, "NL15")).draftOrder();

        List<EntryView> entries = bram.call(ListJournal.first(Optional.of(id))).entries();

        assertThat(entries)
                .extracting(EntryView::operation)
                .containsExactly(
                        "ChangeIban", "FindFellows", "FellowNumbered", "ShowOrder", "ShowOrder", "DraftFellows");
        assertThat(entries.get(0).staff().orElseThrow().name()).isEqualTo("Anna Aal");
        assertThat(entries.get(0).order()).contains(order);
        assertThat(entries.get(0).dossiers()).containsExactly(new TouchView(id, 2));
        assertThat(entries.get(1).isWrite()).isFalse();
        ListJournal ofBram = new ListJournal(
                Optional.of(KitFixture.person("bram")),
                Optional.of(id),
                Optional.of("FindFellows"),
                Optional.of(Instant.EPOCH),
                Optional.of(fixture.clock().instant().plusSeconds(60)),
                Optional.of(entries.get(0).number()));
        assertThat(anna.call(ofBram).entries()).containsExactly(entries.get(1));
    }

    @Test
    void aFileTravelsWithItsVersion() throws IOException {
        Bytes photo = Bytes.wrap(new byte[200_000]);
        Hash id = fixture.nonMember(0).call(new LeaveRemark("bill", Optional.of(Blob.of(photo))));
        assertThat(Club.bytesOf(anna.call(new PhotoOf(id)))).isEqualTo(photo);
    }

    @Test
    void anErasureIsConfirmedWhenIndexAndCacheHaveNothingLeft() throws SQLException {
        Hash id = admit("160", "Fenna").id();
        anna.call(new ChangeIban(id, "NL16")); // a draft that is never signed
        anna.call(new FindFellows("fenna"));
        assertThat(rowsOf(id)).isPositive();

        Hash order = anna.prepare(new EraseDossiers(List.of(id)));
        assertThat(bram.call(new ShowOrder(order)).notes()).containsExactly(Orders.Note.of("Erases", "id", id.toHex()));
        bram.approve(order);

        Ledger ledger = fixture.ledger(0);
        long erasure = ledger.query(new AttachmentRecords.CustodianTasksOf(anna.account()))
                .join()
                .totals()
                .orders();
        KitFixture.await(
                "the receipt",
                () -> ledger.query(new AttachmentRecords.ReceiptOf(erasure))
                        .join()
                        .orElseThrow()
                        .isComplete());
        assertThat(rowsOf(id)).isZero();
        assertThat(anna.call(new FindFellows("fenna"))).isEmpty();
        assertThat(anna.call(new ShowChange(id, 2)).visibility()).isEqualTo(Visibility.ERASED);
        assertThat(admit("160", "Another").id()).isNotEqualTo(id);
    }

    private long rowsOf(Hash dossier) throws SQLException {
        try (Connection connection = fixture.dataSource(0).getConnection();
                PreparedStatement count =
                        connection.prepareStatement("select count(*) from kit_terms where dossier = ?")) {
            count.setString(1, dossier.toHex());
            try (ResultSet row = count.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    @Test
    void anIndexWithAWrongCursorIsBuiltAgain() throws SQLException {
        Hash id = admit("170", "Gijs").id();
        try (Connection connection = fixture.dataSource(0).getConnection();
                PreparedStatement spoil = connection.prepareStatement("update kit_cursors set witness = 'other'");
                PreparedStatement empty = connection.prepareStatement("delete from kit_terms")) {
            connection.setAutoCommit(false);
            spoil.executeUpdate();
            empty.executeUpdate();
            connection.commit();
        }
        assertThat(anna.call(new FindFellows("gijs"))).extracting(Version::id).containsExactly(id);
    }

    @Test
    void aLargeOrderIsSummedUpAndPaged() {
        int size = Integer.getInteger("tallystick.kit.dossiers", 60);
        List<Fellow> fellows = IntStream.range(0, size)
                .mapToObj(i -> new Fellow("9" + (100_000 + i), "Many Fellows Street " + i, "NL" + i))
                .toList();
        Orders.Draft draft = anna.call(new DraftFellows(fellows));
        Hash order = anna.submit(draft);

        assertThat(bram.call(new ShowOrder(order)).created()).isEqualTo(size);
        assertThat(bram.call(ShowSteps.of(order, 0)).next()).contains(50);
        assertThat(bram.approve(order).done()).isEqualTo(size);
        assertThat(anna.call(new FindFellows("9100017"))).hasSize(1);
    }

    @Test
    void theServiceContinuesFromTheStepThatTheLedgerNames() {
        Hash order =
                anna.prepare(new DraftFellows(List.of(new Fellow("190", "Ida", ""), new Fellow("191", "Jan", ""))));
        List<ApprovalsContract.Step> steps = anna.call(new OrderCalls(order, 0)).steps();
        Summary summary = anna.call(new OrderStanding(order));
        club.asTask((kit, clerk) -> assertThat(kit.orders().open(club.change))
                .anyMatch(open -> open.summary().order().equals(order)));
        PrivateKey key = fixture.key(0, "approver");
        AccountClient registrar = fixture.ledger(0).account(fixture.key(0, "sign-in"));
        AccountId approver = fixture.account(0, "approver");
        Instant until = fixture.clock().instant().plusSeconds(600);
        Signed<ApprovalsContract.ApproveOrder> approval = new ApprovalsContract()
                .codec()
                .sign(
                        fixture.ledger(0).chainId(),
                        new ApprovalsContract.ApproveOrder(
                                summary.office(), order, summary.hash(), 1, until, Optional.empty()),
                        approver,
                        key);

        fixture.appoint(0, approver);

        // The approval and the first step do not come from the runner, as after a restart of the service.
        registrar
                .call(CallBatch.of(
                        new ApprovalsContract.Enrol("club", approver, KitFixture.person("bram")),
                        new AccessContract.GrantToGuest(
                                new AccessContract.Holder("officer", approver, "club"),
                                new AccessContract.Terms(Optional.of(until), Amount.ZERO))))
                .join();
        ApprovalsContract.Approve approve = new ApprovalsContract.Approve(approval);
        assertThatThrownBy(() -> registrar.callForOutcome(approve).join().resultOrThrow())
                .hasMessageContaining("clerk");
        club.asTask((kit, clerk) -> clerk.call(approve));
        registrar.callForOutcome(ApprovalsContract.runsOf(order, steps).get(0)).join();

        assertThat(anna.awaitEnd(order).done()).isEqualTo(2);
        club.asTask((kit, clerk) -> assertThat(
                        kit.orders().find(order).orElseThrow().executedCalls(DossierContract.Adopt.class))
                .hasSize(2));
    }

    @Test
    void manyValuesAreLookedUpTogetherWithoutDrafts() {
        Hash admitted = admit("7101", "Lies").id();
        draft("7102", "Mies");
        club.asTask((kit, clerk) -> assertThat(
                        kit.dossiers().lookupAll(Club.BY_NUMBER, List.of("7101", "7102", "7103", "7101")))
                .extracting(Version::id)
                .containsExactly(admitted));
    }

    @Test
    void versionsHaveAHistoryAndComeInPages() {
        AccountId from = fixture.account(0, "pager");
        club.asTask((kit, clerk) -> {
            Version<Remark> first = clerk.file(Edit.create(new Remark(from, "a")));
            clerk.file(Edit.create(new Remark(from, "b")));
            clerk.file(first.revise(new Remark(from, "c")));

            assertRejected("Overtaken", () -> clerk.file(first.revise(new Remark(from, "d"))));
            assertThat(kit.dossiers().history(first.id(), Remark.class))
                    .extracting(version -> version.value().text())
                    .containsExactly("c", "a");
            Page<Remark> page = kit.dossiers().lookup(Club.BY_SENDER, from, 0, 1);
            Page<Remark> last =
                    kit.dossiers().lookup(Club.BY_SENDER, from, page.next().orElseThrow(), 1);
            assertThat(page.versions().get(0).value().text()).isEqualTo("b");
            assertThat(last.versions().get(0).value().text()).isEqualTo("c");
            assertThat(last.next()).isEmpty();
        });
    }

    @Test
    void aClerksCallsAreAllOrNoneOrEachOnItsOwn() {
        club.asTask((kit, clerk) -> {
            Version<Fellow> draft = clerk.draft(Edit.create(new Fellow("200", "Kees", "")));
            Call<?> reverting = kit.dossiers().whileCurrent(draft);
            Edit<Remark> remark = Edit.create(new Remark(kit.service(), "never"));

            assertThatThrownBy(() -> clerk.file(remark, reverting)).isInstanceOf(RevertedException.class);
            assertThat(kit.dossiers().find(remark.id(), Remark.class)).isEmpty();
            assertThatThrownBy(() -> clerk.callEach(List.of(reverting))).isInstanceOf(RevertedException.class);
            clerk.callEach(Collections.nCopies(20, reverting), DossierContract.Overtaken.class);

            assertThat(kit.dossiers().draftOf(draft.id(), Fellow.class)).contains(draft);
            clerk.discard(draft);
            assertThat(kit.dossiers().draftOf(draft.id(), Fellow.class)).isEmpty();
        });
    }

    @Test
    void aRejectedOrderEndsAndAdoptsNothing() {
        Hash order = draft("180", "Hanna");
        bram.reject(order);

        assertRejected("WrongOrderState", () -> bram.approve(order));
        KitFixture.await("the hook", () -> ended.contains(order));
        assertThat(anna.call(new FellowNumbered("180"))).isEmpty();
    }
}
