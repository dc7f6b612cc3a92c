package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Club.AcceptVendors;
import org.tallystick.application.Club.DraftFellows;
import org.tallystick.application.Club.Fellow;
import org.tallystick.application.Club.FindFellows;
import org.tallystick.application.Club.RegisterVendor;
import org.tallystick.application.Club.TellName;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.KitOperations.AccountName;
import org.tallystick.application.KitOperations.AccountNames;
import org.tallystick.application.KitOperations.EntryView;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.ShowSteps;
import org.tallystick.application.KitOperations.StepView;
import org.tallystick.application.KitOperations.VersionChange;
import org.tallystick.application.KitOperations.Visibility;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;

/** A club and its auditor, each with a node and a service of its own. A third node is for the {@link SharingScenario}. */
@Tag("slow")
class TwoOrganisationsTest {
    private final List<Club> started = new ArrayList<>();

    @TempDir
    Path directory;

    private Club newClub() {
        Club club = new Club((order, clerk) -> {});
        started.add(club);
        return club;
    }

    @Test
    void theAuditorSeesWhoDidWhatAndTheClubSurvivesAnEmptyDatabase() {
        try (KitFixture fixture = new KitFixture(directory, this::newClub, "club", "audit", "rival")) {
            started.clear(); // the fixture has only asked for the contracts
            fixture.withTwoCustodians().open(mandate -> mandate);
            ApplicationClient anna = fixture.staff(0, "anna", "officer");
            ApplicationClient bram = fixture.staff(0, "bram", "officer");
            anna.call(new TellName("Anna Aal"));
            ApplicationClient vendor = fixture.nonMember(0);
            vendor.call(new RegisterVendor("Fietsen van Dam"));
            Hash ofVendor = anna.prepare(new AcceptVendors());
            Hash ofFellow = anna.prepare(new DraftFellows(List.of(new Fellow("1", "Zoë", "NL01"))));
            bram.approve(ofVendor);
            bram.approve(ofFellow);
            Hash dropped = anna.prepare(new DraftFellows(List.of(new Fellow("2", "Never", "NL02"))));
            bram.reject(dropped);

            ApplicationClient auditor = fixture.staff(1, "carla", "auditor");
            assertAuditorSees(auditor, ofVendor, ofFellow);
            assertThat(auditor.call(new AccountNames(List.of(anna.account(), vendor.account(), auditor.account()))))
                    .extracting(AccountName::name)
                    .containsExactly("Anna Aal", "Fietsen van Dam");
            OneOrganisationTest.assertRejected("NotAllowed", () -> auditor.reject(ofVendor));

            fixture.database(unused -> SqlProjection.embedded(directory.resolve("empty")));
            fixture.start(0);
            started.set(0, started.remove(started.size() - 1));
            assertThat(anna.call(new FindFellows("zoe"))).hasSize(1);
            assertThat(anna.call(ListOrders.first(false)).orders()).hasSize(3);

            new SharingScenario(fixture, started).play(anna, bram);
            assertOnlyTheDraftIsErasedInTime(fixture, anna, dropped);
        }
    }

    private static void assertAuditorSees(ApplicationClient auditor, Hash ofVendor, Hash ofFellow) {
        assertThat(auditor.call(ListOrders.first(false)).orders())
                .extracting(order -> order.preparer().orElseThrow().staff().name())
                .containsExactly("Anna Aal", "Anna Aal", "Anna Aal");
        assertThat(changeIn(auditor, ofVendor).title()).contains("Fietsen van Dam");

        VersionChange hidden = changeIn(auditor, ofFellow);
        assertThat(hidden.visibility()).isEqualTo(Visibility.PRIVATE);
        assertThat(hidden.fields()).isEmpty();
        assertThat(hidden.order()).contains(ofFellow);
        assertThat(auditor.call(new FindFellows("zoe"))).isEmpty();
        assertThat(auditor.call(ListJournal.first(Optional.of(hidden.dossier())))
                        .entries())
                .extracting(EntryView::operation)
                .contains("DraftFellows");
    }

    private static VersionChange changeIn(ApplicationClient staff, Hash order) {
        StepView first = staff.call(ShowSteps.of(order, 0)).steps().get(0);
        return first.calls().get(0).change().orElseThrow();
    }

    private static void assertOnlyTheDraftIsErasedInTime(KitFixture fixture, ApplicationClient anna, Hash dropped) {
        VersionId draft =
                new VersionId(new DossierId("club", changeIn(anna, dropped).dossier()), 1);

        fixture.advance(Duration.ofDays(Mandate.DRAFT_DAYS + 1));

        KitFixture.await(
                "the erasure of the draft",
                () -> fixture.ledger(0)
                        .query(new DossierContract.StatusOf(draft))
                        .join()
                        .orElseThrow()
                        .keptUntil()
                        .isEmpty());
        assertThat(changeIn(anna, dropped).visibility()).isEqualTo(Visibility.ERASED);
        assertThat(anna.call(new FindFellows("zoe"))).hasSize(1);
    }
}
