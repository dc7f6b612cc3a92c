package org.tallystick.testkit.sim;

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

/** Compares the ledger at the end of a run with what the volumes, hosts and readers have seen during it. */
final class AttachmentAudit {

    private static final ContractCodec REGISTER = SimContracts.codec(AttachmentsContract.ID);

    private final SimHolders sim;
    private final RegisterSnapshot register;

    AttachmentAudit(SimHolders sim, RegisterSnapshot register) {
        this.sim = sim;
        this.register = register;
    }

    private void violation(String what) {
        sim.cluster().checks().violation("SAFETY: " + what);
    }

    /**
     * What the holders have yet to do: copies to fetch, and orders to confirm. Only nodes that run have duties, and only they
     * serve copies. A validator that has lost its votes may wait for the next epoch before it runs again.
     */
    List<String> openDuties() {
        List<SimHolder> running =
                sim.all().stream().filter(SimHolder::isRunning).toList();
        List<Hash> available = register.mustStay().stream()
                .filter(commitment ->
                        running.stream().anyMatch(holder -> holder.volume().holds(commitment)))
                .toList();
        List<String> open = new ArrayList<>();
        for (SimHolder holder : running) {
            for (Hash commitment : available) {
                if (register.holders().contains(holder.machine())
                        && !holder.volume().holds(commitment)) {
                    open.add("n" + holder.machine() + " lacks " + commitment.shortHex());
                }
            }
            for (ErasureOrder order : register.orders()) {
                boolean isNamed =
                        order.holders().stream().anyMatch(named -> named.node().equals(holder.key()));
                if (isNamed && register.confirmed().get(holder.machine()) < order.turn()) {
                    open.add("n" + holder.machine() + " has not confirmed turn " + order.turn());
                }
            }
        }
        return open;
    }

    /** Nothing that must stay is lost: at least one volume has its file and its key. */
    void checkNothingIsLost() {
        for (Hash commitment : register.mustStay()) {
            if (sim.all().stream().noneMatch(holder -> holder.volume().holds(commitment))) {
                violation(commitment.shortHex() + " must stay, and is lost");
            }
        }
    }

    /** Nothing erased is served. A node that runs and is cut off cannot know of an order, so the height of the order counts. */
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

    /** No holder confirms before it has erased: from the moment of its signature, it has neither file nor key nor derived data. */
    void checkConfirmations() {
        for (long height = 1; height <= register.height(); height++) {
            long wanted = height;
            FinalBlock block = sim.await(
                            sim.ask(register.machine(), ledger -> ledger.chain().block(wanted)))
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
            throw new IllegalStateException("nodes and the clerk make good calls", e);
        }
    }

    private void checkConfirmation(SignedTransaction transaction, Confirm confirm) {
        SimHolder holder = sim.all().stream()
                .filter(candidate ->
                        candidate.account().equals(transaction.body().sender()))
                .findFirst()
                .orElseThrow();
        long signedAt = holder.signedAt(transaction.witnesses().get(0).signature());
        for (ErasureOrder order : register.orders().subList(0, (int) confirm.upTo())) {
            String confirmation = "n" + holder.machine() + " has confirmed turn " + order.turn();
            if (order.commitments().stream().anyMatch(erased -> holder.volume().hadTraceSince(erased, signedAt))) {
                violation(confirmation + ", but had a file or key of it afterwards");
            }
            if (holder.toldAt(order.turn()).filter(toldAt -> toldAt <= signedAt).isEmpty()) {
                violation(confirmation + " before its host had deleted what it derived");
            }
        }
    }
}
