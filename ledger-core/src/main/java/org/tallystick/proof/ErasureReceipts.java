package org.tallystick.proof;

import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.SchemaDecoder;

/** Reads the receipt of an erasure: the file of {@code ledger.prove(new ReceiptOf(order))}. */
public final class ErasureReceipts {
    private ErasureReceipts() {}

    /** The order and the holders' words, if a verified proof is a whole receipt. */
    public static Optional<ErasureReceipt> in(VerificationResult.Verified verified) {
        AttachmentsContract register = new AttachmentsContract();
        try {
            for (Claim claim : verified.proof().claims()) {
                if (claim instanceof Claim.Held held && held.space().equals(AttachmentsContract.ID.name())) {
                    Optional<SchemaDecoder.Entry> order = new SchemaDecoder(
                                    register.records().schema())
                            .entry(held.key(), Optional.empty())
                            .filter(entry -> entry.table().name().equals("orders"));
                    if (order.isPresent()) {
                        return verified.answer(
                                register, new ReceiptOf((Long) order.get().key()));
                    }
                }
            }
            return Optional.empty();
        } catch (MalformedException | ContractRevert | LedgerException e) {
            return Optional.empty();
        }
    }
}
