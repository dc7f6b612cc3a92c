package org.tallystick.application.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.DossierContract;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class MandateTest {
    private static final AccountId SERVICE = new AccountId(Hash.ZERO);

    private final List<Call<?>> calls = new Mandate("town", SERVICE, List.of())
            .retainFor(400)
            .office("officer", "payer")
            .calls();

    private <C> Stream<C> all(Class<C> type) {
        return calls.stream().filter(type::isInstance).map(type::cast);
    }

    @Test
    void theServiceGetsNoRoleButClerk() {
        assertThat(all(AccessContract.Grant.class)
                        .filter(grant -> grant.holder().account().equals(SERVICE))
                        .map(AccessContract.Grant::holder))
                .containsExactly(new AccessContract.Holder("clerk", SERVICE, "town"));
    }

    @Test
    void anOfficeGetsARoleUpToAnAmount() {
        AccountId office = new ApprovalsContract.Office("officer", "town").account();
        Mandate mandate = new Mandate("town", SERVICE, List.of()).officeRole("officer", "certifier", Amount.of(60));

        assertThat(mandate.calls())
                .contains(new AccessContract.Grant(
                        new AccessContract.Holder("certifier", office, "town"),
                        new AccessContract.Terms(Optional.empty(), Amount.of(60))));
    }

    @Test
    void draftsHaveAShortTermThatOutlastsAnOrder() {
        assertThat(all(AttachmentRecords.SetClass.class).map(AttachmentRecords.SetClass::days))
                .containsExactly(400, Mandate.DRAFT_DAYS, 400, Mandate.DRAFT_DAYS, 400);
        assertThat(Duration.ofDays(Mandate.DRAFT_DAYS)).isGreaterThan(ApprovalsContract.MAX_OPEN);
    }

    @Test
    void byDefaultTheErasureOfPrivateDossiersWaitsThreeDays() {
        assertThat(all(AttachmentRecords.SetClass.class).map(AttachmentRecords.SetClass::cancellationHours))
                .containsExactly(72, 72, 0, 0, 72);
    }

    @Test
    void inspectorsReadOnlyWhatIsListed() {
        assertThat(all(AttachmentRecords.AllowReading.class)
                        .filter(allow -> allow.grant().role().equals(DossierContract.INSPECTOR))
                        .map(allow -> allow.dataClass().name()))
                .containsExactly("listed-dossiers", "listed-guarded");
    }
}
