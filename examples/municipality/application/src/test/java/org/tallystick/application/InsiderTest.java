package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.application.OneOrganisationTest.assertRejected;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Club.ChangeIban;
import org.tallystick.application.Club.DraftFellows;
import org.tallystick.application.Club.Fellow;
import org.tallystick.application.Club.FellowNumbered;
import org.tallystick.application.Club.Knock;
import org.tallystick.application.Club.LeaveRemark;
import org.tallystick.application.Club.ProbeByReading;
import org.tallystick.application.Club.ProbeByWriting;
import org.tallystick.application.Club.RegisterVendor;
import org.tallystick.application.KitOperations.EntryView;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.model.Hash;

/** What one officer tries in order to stay out of sight. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class InsiderTest {
    private final Club club = new Club((order, clerk) -> {});
    private KitFixture fixture;
    private ApplicationClient anna;
    private ApplicationClient bram;

    @BeforeAll
    void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, () -> club, "club");
        fixture.open(mandate -> mandate);
        anna = fixture.staff(0, "anna", "officer");
        bram = fixture.staff(0, "bram", "officer");
    }

    @AfterAll
    void close() {
        fixture.close();
    }

    private Hash admit(String number) {
        bram.approve(anna.prepare(new DraftFellows(List.of(new Fellow(number, "Eva", "NL00OLD")))));
        return anna.call(new FellowNumbered(number)).get(0).id();
    }

    @Test
    void aRejectionThatTellsOfADossierIsInTheJournal() {
        Hash id = admit("1");

        assertRejected("Taken", () -> anna.call(new ProbeByReading("1")));
        assertRejected("Taken", () -> anna.call(new ProbeByWriting("1")));

        assertThat(bram.call(ListJournal.first(Optional.of(id))).entries())
                .extracting(EntryView::operation)
                .startsWith("ProbeByWriting", "ProbeByReading");
    }

    private ApplicationClient dismissed(String name) {
        ApplicationClient officer = fixture.staff(0, name, "officer");
        fixture.decide(List.of(new Revoke(new Holder("officer", officer.account(), "club"))));
        return officer;
    }

    @Test
    void aDismissedOfficerTakesNoValueFromAnothersDraft() {
        fixture.nonMember(0).call(new RegisterVendor("Bakery"));
        ApplicationClient carla = dismissed("carla");

        assertRejected("AlreadyInUse", () -> carla.call(new RegisterVendor("Bakery")));
        anna.call(new RegisterVendor("Bakery"));
    }

    @Test
    void aDismissedOfficerCausesNoTransactionThatANonMemberCannot() {
        ApplicationClient dirk = dismissed("dirk");

        dirk.call(new Knock());
        dirk.call(new LeaveRemark("Goodbye", Optional.empty()));

        assertThat(bram.call(ListJournal.first(Optional.empty())).entries())
                .extracting(EntryView::operation)
                .contains("LeaveRemark")
                .doesNotContain("Knock");
    }

    @Test
    void theHistoryStepsOverDraftsThatNobodyApproved() {
        Hash id = admit("2");
        anna.call(new ChangeIban(id, "NL00DRAFT"));
        bram.approve(anna.prepare(new ChangeIban(id, "NL00THIEF")));
        anna.call(new ChangeIban(id, "NL00DRAFT"));

        club.asTask((kit, clerk) -> assertThat(kit.dossiers().history(id, Fellow.class))
                .extracting(version -> version.value().iban())
                .containsExactly("NL00THIEF", "NL00OLD"));
    }
}
