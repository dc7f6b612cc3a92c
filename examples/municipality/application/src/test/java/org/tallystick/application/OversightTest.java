package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.application.OneOrganisationTest.assertRejected;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.CallBatch;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.KitOperations.EntryView;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ShowChange;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.KitOperations.ShowSteps;
import org.tallystick.application.KitOperations.TouchView;
import org.tallystick.application.KitOperations.VersionChange;
import org.tallystick.application.KitOperations.Visibility;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The journal is no way round the rules of an application's own operations. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OversightTest {
    private KitFixture fixture;

    record ClinicExpense(String text) {}

    record Diagnosis(String text) {}

    record FileExpense() implements Operation.Write<Hash> {}

    record FileDiagnosis() implements Operation.Write<Hash> {}

    record ReadAnyDossier(Hash id) implements Operation.Read<Integer> {}

    record Payslip(String name) {}

    record Bonus(String name, String reason) {}

    record DraftBonus() implements Operation.Write<Orders.Draft> {}

    record DraftPayslip() implements Operation.Write<Orders.Draft> {}

    /** Officers oversee the expenses. Auditors work in the ward, which only doctors oversee. */
    private static final class Clinic extends Application {
        @Override
        public String name() {
            return "clinic";
        }

        @Override
        protected void define(Definition clinic) {
            clinic.oversight("officer", "doctor");
            clinic.department(List.of("officer"), () -> {
                clinic.keep(Kind.of(ClinicExpense.class).showsChanges());
                clinic.write(
                        FileExpense.class,
                        Access.staff("officer"),
                        (file, request) -> request.file(Edit.create(new ClinicExpense("ink")))
                                .id());
            });
            definePayslips(clinic);
            clinic.read(
                    ReadAnyDossier.class,
                    Access.staff("auditor"),
                    (read, request) ->
                            clinic.kit().dossiers().get(read.id(), Record.class).number());
            clinic.department(List.of("doctor", "auditor"), () -> {
                clinic.keep(Kind.of(Diagnosis.class));
                clinic.write(
                        FileDiagnosis.class,
                        Access.staff("auditor"),
                        (file, request) ->
                                request.file(Edit.create(new Diagnosis("flu"))).id());
            });
        }

        private static void definePayslips(Definition clinic) {
            OrderKind pay = OrderKind.of("pay", "officer")
                    .notes(order -> order.adoptions(Payslip.class).stream()
                            .map(slip ->
                                    Note.of("pays", "name", slip.after().value().name()))
                            .toList());
            clinic.keep(Kind.of(Payslip.class).guarded().searchedBy(slip -> List.of(slip.name())));
            clinic.keep(Kind.of(Bonus.class)
                    .guarded()
                    .showsChanges(bonus -> new Bonus(bonus.value().name(), "withheld")));
            clinic.order(pay);
            clinic.write(
                    DraftBonus.class,
                    Access.staff("officer"),
                    (draft, request) -> request.prepare(
                            pay,
                            clinic.kit()
                                    .dossiers()
                                    .adoption(request.draft(Edit.create(new Bonus("Smit", "illness"))))));
            clinic.write(
                    DraftPayslip.class,
                    Access.staff("officer"),
                    (draft, request) -> request.prepare(
                            pay, clinic.kit().dossiers().adoption(request.draft(Edit.create(new Payslip("Jansen"))))));
        }
    }

    @BeforeAll
    void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, Clinic::new, "clinic");
        fixture.open(mandate -> mandate);
    }

    @AfterAll
    void close() {
        fixture.close();
    }

    private GrantToGuest grant(String role, ApplicationClient to) {
        Terms terms = new Terms(Optional.of(fixture.clock().instant().plus(Duration.ofDays(1))), Amount.ZERO);
        return new GrantToGuest(new Holder(role, to.account(), "clinic"), terms);
    }

    private void asSignInKey(Call<?>... calls) {
        fixture.ledger(0)
                .account(fixture.key(0, "sign-in"))
                .callForOutcome(CallBatch.of(calls))
                .join()
                .resultOrThrow();
    }

    private ApplicationClient forgedOfficer() {
        ApplicationClient forged = fixture.nonMember(0);
        asSignInKey(
                new ApprovalsContract.Enrol("clinic", forged.account(), KitFixture.person("ghost")),
                grant("officer", forged));
        return forged;
    }

    @Test
    void workInOneDepartmentAndOversightOfAnotherDoNotAddUp() {
        ApplicationClient both = fixture.staff(0, "anna", "officer");
        asSignInKey(grant("auditor", both));
        Hash diagnosis = both.call(new FileDiagnosis());
        both.call(new FileExpense());

        assertRejected("NotAllowed", () -> both.call(new ShowChange(diagnosis, 1)));
        assertThat(both.call(ListJournal.first(Optional.empty())).entries())
                .extracting(EntryView::operation)
                .contains("FileExpense")
                .doesNotContain("FileDiagnosis");
    }

    @Test
    void aPersonWhomTheSignInKeyMakesUpReadsNoPrivateDossier() {
        ApplicationClient officer = fixture.staff(0, "bram", "officer");
        Hash expense = officer.call(new FileExpense());
        ApplicationClient forged = forgedOfficer();

        assertRejected("NotConfirmed", () -> forged.call(new ShowChange(expense, 1)));
        assertThat(officer.call(new ShowChange(expense, 1)).visibility()).isEqualTo(Visibility.SHOWN);
    }

    private static VersionChange adoptedBy(Orders.Draft draft, ApplicationClient reader) {
        return reader.call(ShowSteps.of(draft.draftOrder(), 0))
                .steps()
                .get(0)
                .calls()
                .get(0)
                .change()
                .orElseThrow();
    }

    @Test
    void aKindThatHasNotOptedInIsShownOnlyInItsOrder() {
        ApplicationClient officer = fixture.staff(0, "dirk", "officer");
        VersionChange inOrder = adoptedBy(officer.call(new DraftPayslip()), officer);

        VersionChange alone = officer.call(new ShowChange(inOrder.dossier(), 1));

        assertThat(inOrder.toString()).contains("Jansen");
        assertThat(alone.visibility()).isEqualTo(Visibility.PRIVATE);
        assertThat(alone.toString()).doesNotContain("Jansen");
    }

    @Test
    void aKindsViewRedactsBothTheOrderAndTheChange() {
        ApplicationClient officer = fixture.staff(0, "eva", "officer");
        VersionChange inOrder = adoptedBy(officer.call(new DraftBonus()), officer);

        assertThat(inOrder.toString()).contains("Smit", "withheld").doesNotContain("illness");
        assertThat(officer.call(new ShowChange(inOrder.dossier(), 1))).isEqualTo(inOrder);
    }

    @Test
    void aReadOutsideAllDepartmentsIsListedOnlyForTheDepartmentOfItsDossier() {
        ApplicationClient officer = fixture.staff(0, "femke", "officer");
        ApplicationClient auditor = fixture.staff(0, "gijs", "auditor");
        Hash diagnosis = auditor.call(new FileDiagnosis());
        Hash expense = officer.call(new FileExpense());
        auditor.call(new ReadAnyDossier(diagnosis));
        auditor.call(new ReadAnyDossier(expense));

        assertThat(officer.call(ListJournal.first(Optional.empty())).entries())
                .filteredOn(entry -> entry.operation().equals("ReadAnyDossier"))
                .flatExtracting(EntryView::dossiers)
                .containsExactly(new TouchView(expense, 0));
    }

    @Test
    void anOrderShowsNoPrivateDossierToAForgedUser() {
        ApplicationClient officer = fixture.staff(0, "carla", "officer");
        Hash order = officer.call(new DraftPayslip()).draftOrder();
        ApplicationClient forged = forgedOfficer();

        assertThat(forged.call(ShowSteps.of(order, 0)).toString())
                .contains("PRIVATE")
                .doesNotContain("Jansen");
        assertThat(forged.call(new ShowOrder(order)).notes()).containsExactly(Note.warning("NotesWithheld"));
        assertThat(officer.call(ShowSteps.of(order, 0)).toString()).contains("Jansen");
        assertThat(officer.call(new ShowOrder(order)).notes()).containsExactly(Note.of("pays", "name", "Jansen"));
    }
}
