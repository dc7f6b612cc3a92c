package org.tallystick.examples.municipality.schemes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.schemes.SchemesPart.CloseScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ExtendScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListedScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.PauseScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ResumeScheme;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

@Timeout(300)
class SchemesIT {
    private final DemoTown town = SharedTown.get();

    @Test
    void oneOfficerPausesAndOnlyTwoResumeOrClose() {
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Pauze"));
        assertRejected(() -> town.officer(0).call(new CloseScheme(scheme)), "NotPaused");

        town.officer(2).call(new PauseScheme(scheme));
        Hash order = town.officer(2).prepare(new ResumeScheme(scheme));
        assertThatThrownBy(() -> town.officer(2).approve(order)).isInstanceOf(OperationRejectedException.class);
        assertThat(listed(scheme).state()).isEqualTo(State.PAUSED);
        town.officer(0).approve(order);
        assertThat(listed(scheme).state()).isEqualTo(State.ACTIVE);

        town.officer(0).call(new PauseScheme(scheme));
        town.carryOut(new CloseScheme(scheme));
        assertThat(listed(scheme).hasEnded()).isTrue();
        assertRejected(() -> town.officer(0).call(new ResumeScheme(scheme)), "NotPaused");
    }

    @Test
    void twoOfficersRaiseTheBudgetAndExtendTheDateAndTheAuditorReadsIt() {
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.uses("Verlengd"));
        LocalDate later = listed(scheme).last().plusDays(30);

        Draft order = town.carryOut(new ExtendScheme(scheme, 200_000_000, later));

        assertThat(listed(scheme).last()).isEqualTo(later);
        assertThat(listed(scheme).plan().orElseThrow().terms().budget()).isEqualTo(Amount.of(200_000_000));
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(town.auditor()
                                .call(new ShowOrder(order.draftOrder()))
                                .notes())
                        .extracting(Note::key)
                        .containsExactly("schemes.extended"));
    }

    private ListedScheme listed(Scheme scheme) {
        return town.officer(0).call(new ListSchemes()).stream()
                .filter(listed -> listed.scheme().equals(scheme))
                .findFirst()
                .orElseThrow();
    }

    private static void assertRejected(Runnable operation, String reason) {
        assertThatThrownBy(operation::run)
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.getMessage()).isEqualTo(reason));
    }
}
