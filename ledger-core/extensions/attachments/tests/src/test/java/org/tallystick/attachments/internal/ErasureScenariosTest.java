package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureCause;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.LogRootOf;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.Hash;
import org.tallystick.testkit.sim.SimCustodians;

/** {@link CustodianReconciler}, {@link ErasureExecutor}, {@link ErasureConfirmer} and {@link RetentionEnforcer} on simulated nodes. */
@Tag("slow")
class ErasureScenariosTest extends CustodianScenarioFixture {

    private static final Duration A_WHILE = Duration.ofSeconds(4);

    @Test
    void aCustodianConfirmsOnlyWhenItsVolumeAndItsHostHaveErased() {
        Hash goes = depositEverywhere(0);
        Hash stays = depositEverywhere(0);
        sim.on(NEIGHBOUR).volume().setFailing(true);
        sim.on(ARCHIVE).setHostFailing(true);

        long order = erase(goes);
        pass(A_WHILE);
        assertThat(missing(order)).containsExactly("v1", "v2");
        assertThat(holds(ARCHIVE, goes))
                .as("a host that fails delays no erasure")
                .isFalse();
        assertThat(service(NEIGHBOUR).usage().problem()).contains("This node cannot erase attachments; see the log.");
        assertThat(service(ARCHIVE).usage().openOrders()).isOne();
        assertThatThrownBy(() -> read(NEIGHBOUR, goes)).hasMessageContaining("erased by order 1");

        sim.on(NEIGHBOUR).volume().setFailing(false);
        sim.on(ARCHIVE).setHostFailing(false);
        until(() -> receipt(order).isComplete());
        assertThat(CUSTODIANS).noneMatch(holder -> holds(holder, goes)).allMatch(holder -> holds(holder, stays));
        assertThat(service(NEIGHBOUR).warnings()).isEmpty();
    }

    @Test
    void aCustodianThatHasMissedAnOrderServesNothingUntilItHasErased() {
        Hash goes = depositEverywhere(0);
        cluster.crash(ARCHIVE);
        long order = erase(goes);
        cluster.partition(true, new int[] {TOWN, NEIGHBOUR, AUDITOR});
        cluster.start(ARCHIVE);

        assertThatThrownBy(() -> read(ARCHIVE, goes)).hasMessageContaining("has executed all erasure orders");
        assertThat(holds(ARCHIVE, goes)).isTrue();

        cluster.healNetwork();
        until(() -> receipt(order).isComplete());
        assertThat(holds(ARCHIVE, goes)).isFalse();
    }

    @Test
    void aCustodianWithoutItsVolumeConfirmsNothingUntilItIsBack() {
        Hash goes = depositEverywhere(0);
        sim.on(ARCHIVE).volume().setMounted(false);
        long order = erase(goes);
        pass(A_WHILE);
        assertThat(warns(ARCHIVE, "Mount it again")).isTrue();
        assertThat(missing(order)).containsExactly("v2");

        sim.on(ARCHIVE).volume().setMounted(true);
        until(() -> receipt(order).isComplete());
    }

    @Test
    void aCustodianThatHasLostEverythingConfirmsOnlyWithADeclaredLossWhichTheReceiptNames() {
        Hash goes = depositEverywhere(0);
        Hash stays = depositEverywhere(0);
        cluster.wipe(ARCHIVE);
        sim.on(ARCHIVE).volume().wipe();
        long order = erase(goes);
        cluster.start(ARCHIVE);
        String code =
                query(new CustodianTasksOf(sim.on(ARCHIVE).account())).store().lossCode();
        until(() -> warns(ARCHIVE, "declare-loss=" + code));
        assertThat(missing(order)).containsExactly("v2");

        sim.on(ARCHIVE).declareLoss(code);
        restart(ARCHIVE);
        until(() -> missing(order).isEmpty() && holds(ARCHIVE, stays));
        assertThat(receipt(order).withLoss())
                .extracting(Custodian::organisation)
                .containsExactly("v2");
    }

    @Test
    void aCopyThatIsInFlightDelaysTheConfirmationAndDoesNotOutliveIt() {
        cluster.crash(ARCHIVE);
        Hash goes = deposit(0);
        cluster.start(ARCHIVE);
        until(() -> service(ARCHIVE).usage().missing() == 1);
        sim.on(TOWN).volume().corrupt(goes); // makes the archive fall back to the neighbour, which responds late
        cluster.machine(NEIGHBOUR).pause(A_WHILE.toNanos());
        pass(Duration.ofMillis(2_500));

        long order = erase(goes);
        pass(Duration.ofSeconds(1));
        assertThat(service(ARCHIVE).usage().openOrders()).isOne();
        assertThat(missing(order)).contains("v2");

        until(() -> receipt(order).isComplete());
        assertThat(holds(ARCHIVE, goes)).isFalse();
    }

    @Test
    void whatIsPastItsTermIsErasedAndTheLogOfAPastDayIsAnchored() {
        Hash goes = depositEverywhere(0);
        read(NEIGHBOUR, goes);
        long day = AttachmentsContract.dayOf(cluster.machine(NEIGHBOUR).ledger().now());

        later(Duration.ofDays(31));

        until(() -> query(new ReceiptOf(1)).filter(ErasureReceipt::isComplete).isPresent());
        assertThat(receipt(1).order().cause()).isEqualTo(ErasureCause.RETENTION);
        assertThat(CUSTODIANS).noneMatch(holder -> holds(holder, goes));
        LogRootOf root = new LogRootOf(sim.on(NEIGHBOUR).account(), day);
        until(() -> query(root).isPresent());
        assertThat(query(root).orElseThrow().readings()).isOne();
    }

    @Test
    void aDepositThatNoCallNamesGoesByTheTimeOfABlockNotByOneNodesClock() {
        Hash stays = depositEverywhere(0);
        Attachment<?> unnamed = Attachment.of(SimCustodians.SimDocument.of(CHILD, 0));
        sim.await(sim.request(TOWN, ledger -> ledger.attachments().deposit(sim.clerkId(), unnamed)));
        until(() -> holds(ARCHIVE, unnamed.commitment()));

        cluster.machine(ARCHIVE).clock().setOffset(Duration.ofMinutes(61).toMillis());
        pass(A_WHILE);
        assertThat(holds(ARCHIVE, unnamed.commitment())).isTrue();
        assertThat(service(TOWN).usage().unnamed()).isOne();
        assertThat(service(TOWN).usage().oldestUnnamed()).isGreaterThanOrEqualTo(A_WHILE);

        later(Duration.ofMinutes(61));
        until(() -> CUSTODIANS.stream().noneMatch(holder -> holds(holder, unnamed.commitment())));
        assertThat(CUSTODIANS).allMatch(holder -> holds(holder, stays));
    }
}
