package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;
import static org.tallystick.contract.approvals.StaffedOffice.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.example.approvals.Till;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderExpired;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.TooManyOrders;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class OrderRepositoryTest {
    private static final Step PAY = step(new Till.Pay(5));

    private static List<Hash> fill(StaffedOffice town, AccountId preparer) throws ContractRevert {
        List<Hash> ids = new ArrayList<>();
        while (ids.size() < ApprovalsContract.MAX_OPEN_OF_PERSON) {
            ids.add(town.prepare(preparer, PAY));
        }
        return ids;
    }

    @Test
    void openOrdersPerPersonAreLimitedAndEndingOneFreesASlot() throws ContractRevert {
        StaffedOffice town = new StaffedOffice();
        AccountId phone = town.officer("anna's phone", "anna");
        List<Hash> ids = fill(town, town.anna);
        TooManyOrders full = new TooManyOrders(ApprovalsContract.MAX_OPEN_OF_PERSON);
        assertThat(reasonOf(() -> town.prepare(phone, PAY))).isEqualTo(full);
        town.prepare(town.bram, PAY);

        town.reject(town.bram, ids.get(0));
        town.approve(town.bram, ids.get(1));
        town.run(ApprovalsContract.runsOf(ids.get(1), List.of(PAY)).get(0));

        town.prepare(phone, PAY);
        town.prepare(phone, PAY);
        assertThat(reasonOf(() -> town.prepare(phone, PAY))).isEqualTo(full);
    }

    @Test
    @Tag("slow")
    void aFullOfficeRegainsCapacityWhenOrdersExpire() throws ContractRevert {
        StaffedOffice town = new StaffedOffice();
        for (int i = 0; i < ApprovalsContract.MAX_OPEN_OF_OFFICE / ApprovalsContract.MAX_OPEN_OF_PERSON; i++) {
            fill(town, town.officer("key " + i, "person " + i));
        }
        assertThat(town.harness.receipt().resourcesUsed())
                .as("within the least limit of a ledger with governors")
                .isLessThan(50_000);
        assertThat(reasonOf(() -> town.prepare(town.anna, PAY)))
                .isEqualTo(new TooManyOrders(ApprovalsContract.MAX_OPEN_OF_OFFICE));

        town.harness.advance(Duration.ofDays(1));

        assertThat(fill(town, town.anna)).doesNotHaveDuplicates();
    }

    @Test
    void anExpiredOrderIsNeitherApprovedNorRun() throws ContractRevert {
        StaffedOffice town = new StaffedOffice();
        Hash waiting = town.prepare(town.anna, PAY);
        Run run = town.approved(PAY).get(0);
        Order order = town.order(run.order());

        town.harness.advanceTo(order.expiresAt());

        assertThat(order.isOpenAt(order.expiresAt().minusMillis(1))).isTrue();
        assertThat(reasonOf(() -> town.run(run))).isEqualTo(new OrderExpired(order.expiresAt()));
        assertThat(reasonOf(() -> town.approve(town.bram, waiting))).isInstanceOf(OrderExpired.class);
    }
}
