package org.tallystick.projection;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** An office of a {@link Town} whose genesis lists the contract {@code approvals}, with two officers. */
public final class TownOffice {
    private static final Office OFFICE = new Office("officer", "zuidhorn");
    private static final PrivateKey ANNA = Town.key(21);
    private static final PrivateKey BRAM = Town.key(22);

    private final Ledger ledger;
    private long number;

    /** Has the governors appoint the officers. */
    public TownOffice(Ledger ledger) {
        this.ledger = ledger;
        Town.decide(
                ledger,
                guest(ApprovalsContract.REGISTRAR, GovernanceContract.ACCOUNT),
                guest(OFFICE.role(), Town.id(ANNA)),
                guest(OFFICE.role(), Town.id(BRAM)),
                new Enrol(OFFICE.scope(), Town.id(ANNA), Town.id(ANNA).hash()),
                new Enrol(OFFICE.scope(), Town.id(BRAM), Town.id(BRAM).hash()),
                new AppointDevice(OFFICE.scope(), Town.id(ANNA)),
                new AppointDevice(OFFICE.scope(), Town.id(BRAM)));
    }

    private static Call<?> guest(String role, AccountId account) {
        return new AccessContract.GrantToGuest(new Holder(role, account, OFFICE.scope()), Terms.UNLIMITED);
    }

    public Step step(Call<?>... calls) {
        return Step.of(List.of(calls), ledger.state()::codec);
    }

    /** The runs of an order that both officers have signed. */
    public List<Run> approved(List<Step> steps) {
        ContractCodec codec = ledger.state().codec(Prepare.class);
        Hash hash = ApprovalsContract.hashOf(steps);
        Instant end = Instant.now().truncatedTo(ChronoUnit.MILLIS).plus(Duration.ofHours(1));
        PrepareOrder order = new PrepareOrder(OFFICE, "issue", hash, steps.size(), end, number, end, Optional.empty());
        Hash id = order.id(ledger.chainId(), Town.id(ANNA));
        ApproveOrder approval = new ApproveOrder(OFFICE, id, hash, number, end, Optional.empty());
        Town.call(ledger, new Prepare(codec.sign(ledger.chainId(), order, Town.id(ANNA), ANNA)));
        Town.call(ledger, new Approve(codec.sign(ledger.chainId(), approval, Town.id(BRAM), BRAM)));
        number++;
        return ApprovalsContract.runsOf(id, steps);
    }
}
