package org.tallystick.proof;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.support.Experimental;

/** Reads erasure receipts: the proof files produced by {@code ledger.prove(new ReceiptOf(order))}. */
@Experimental
public final class ErasureReceipts {
    private static final AttachmentsContract REGISTER = new AttachmentsContract();

    private ErasureReceipts() {}

    /**
     * Returns the order and the custodians' confirmations, if a verified proof is the complete receipt of one order. A proof
     * that also shows a call or another order is rejected, since a complete receipt could be mistaken for theirs.
     */
    public static Optional<ErasureReceipt> in(VerificationResult.Verified verified) {
        List<Long> orders = ordersIn(verified);
        if (orders.size() != 1 || !verified.proof().claims().stream().allMatch(Claim.Held.class::isInstance)) {
            return Optional.empty();
        }
        try {
            return verified.answer(REGISTER, new ReceiptOf(orders.get(0)));
        } catch (ContractRevert | LedgerException e) {
            return Optional.empty();
        }
    }

    /** Returns the distinct numbers of the erasure orders whose presence or absence a verified proof shows. */
    public static List<Long> ordersIn(VerificationResult.Verified verified) {
        SchemaDecoder decoder = new SchemaDecoder(REGISTER.codec().schema());
        return verified.proof().claims().stream()
                .flatMap(claim -> orderOf(claim, decoder).stream())
                .distinct()
                .toList();
    }

    private static Optional<Long> orderOf(Claim claim, SchemaDecoder decoder) {
        if (!(claim instanceof Claim.Held held) || !held.space().equals(AttachmentsContract.ID.name())) {
            return Optional.empty();
        }
        try {
            return decoder.entry(held.key(), Optional.empty())
                    .filter(entry -> entry.table().name().equals("orders"))
                    .map(entry -> (Long) entry.key());
        } catch (MalformedException e) {
            return Optional.empty(); // any key can be proven absent
        }
    }
}
