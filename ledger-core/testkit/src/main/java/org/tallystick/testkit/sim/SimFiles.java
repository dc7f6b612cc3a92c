package org.tallystick.testkit.sim;

import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.sim.SimCustodians.SimDocument;

/** The contract whose calls reference attachments in simulations. It accepts every document, and has no state. */
final class SimFiles extends RecordContract {
    static final ContractId ID = new ContractId("files");

    /** Returns the document's commitment. */
    public record Keep(Attachment<SimDocument> document) implements Call<Hash> {}

    SimFiles() {
        super(ID.name(), 1);
        call(Keep.class, (keep, context) -> keep.document().commitment());
    }
}
