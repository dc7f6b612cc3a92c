package org.tallystick.testkit.sim.scenario;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.api.FinalBlock;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimCustodian;
import org.tallystick.testkit.sim.SimCustodians;

/** Compares the ledger at the end of a run with what the volumes, hosts and readers have seen during it. */
final class AttachmentAudit {

    private static final ContractCodec REGISTER = SimContracts.codec(AttachmentsContract.ID);

    private final SimCustodians sim;
    private final RegisterSnapshot register;

    AttachmentAudit(SimCustodians sim, RegisterSnapshot register) {
        this.sim = sim;
        this.register = register;
    }

    private void violation(String what) {
        sim.cluster().checks().violation("SAFETY: " + what);
    }

    /**
     * The custodians' pending work: copies to fetch, and orders to confirm. Only running nodes have work or serve copies. A
     * validator that has lost its votes may wait for the next epoch before it runs again.
     */
    List<String> pendingTasks() {
        List<SimCustodian> running =
                sim.all().stream().filter(SimCustodian::isRunning).toList();
        List<Hash> available = register.retained().stream()
                .filter(commitment -> running.stream()
                        .anyMatch(custodian -> custodian.volume().stores(commitment)))
                .toList();
        List<String> open = new ArrayList<>();
        for (SimCustodian custodian : running) {
            for (Hash commitment : available) {
                if (register.custodians().contains(custodian.machine())
                        && !custodian.volume().stores(commitment)) {
                    open.add("n" + custodian.machine() + " lacks " + commitment.shortHex());
                }
            }
            for (ErasureOrder order : register.orders()) {
                boolean isNamed =
                        order.holders().stream().anyMatch(named -> named.node().equals(custodian.key()));
                if (isNamed && register.confirmed().get(custodian.machine()) < order.turn()) {
                    open.add("n" + custodian.machine() + " has not confirmed turn " + order.turn());
                }
            }
        }
        return open;
    }

    /** Checks that every retained attachment has its file and key on at least one volume. */
    void checkNothingIsLost() {
        for (Hash commitment : register.retained()) {
            if (sim.all().stream().noneMatch(custodian -> custodian.volume().stores(commitment))) {
                violation(commitment.shortHex() + " must be retained, but is lost");
            }
        }
    }

    /** Checks that no erased attachment was served. A partitioned node cannot know of an order, so the order's height counts. */
    void checkNothingErasedWasServed(List<AttachmentWorkload.Delivery> deliveries) {
        for (AttachmentWorkload.Delivery delivery : deliveries) {
            for (ErasureOrder order : register.orders()) {
                if (order.height() <= delivery.knownHeight()
                        && order.commitments().contains(delivery.commitment())) {
                    violation("n" + delivery.machine() + " has served "
                            + delivery.commitment().shortHex() + ", which was erased at height " + order.height());
                }
            }
        }
    }

    /** Checks that a custodian has no file, key or derived data from the moment it signs a confirmation. */
    void checkConfirmations() {
        for (long height = 1; height <= register.height(); height++) {
            long wanted = height;
            FinalBlock block = sim.await(sim.request(
                            register.machine(), ledger -> ledger.chain().block(wanted)))
                    .orElseThrow();
            for (SignedTransaction transaction : block.block().transactions()) {
                if (transaction.body().contract().equals(AttachmentsContract.ID)
                        && callOf(transaction) instanceof Confirm confirm) {
                    checkConfirmation(transaction, confirm);
                }
            }
        }
    }

    private static Call<?> callOf(SignedTransaction transaction) {
        try {
            return REGISTER.call(transaction.body().call());
        } catch (MalformedException e) {
            throw new IllegalStateException("nodes and the clerk send only valid calls", e);
        }
    }

    private void checkConfirmation(SignedTransaction transaction, Confirm confirm) {
        SimCustodian custodian = sim.all().stream()
                .filter(candidate ->
                        candidate.account().equals(transaction.body().sender()))
                .findFirst()
                .orElseThrow();
        long signedAt = custodian.signedAt(transaction.signatures().get(0).signature());
        for (ErasureOrder order : register.orders().subList(0, (int) confirm.upTo())) {
            String confirmation = "n" + custodian.machine() + " has confirmed turn " + order.turn();
            if (order.commitments().stream()
                    .anyMatch(erased -> custodian.volume().hadTraceSince(erased, signedAt))) {
                violation(confirmation + ", but had a file or key of it afterwards");
            }
            if (custodian
                    .notifiedAt(order.turn())
                    .filter(notifiedAt -> notifiedAt <= signedAt)
                    .isEmpty()) {
                violation(confirmation + " before its host had deleted what it derived");
            }
        }
    }
}
