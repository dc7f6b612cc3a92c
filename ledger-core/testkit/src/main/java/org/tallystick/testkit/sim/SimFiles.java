package org.tallystick.testkit.sim;

import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.sim.SimHolders.SimDocument;

/** The contract whose calls name the attachments of simulations. It takes every document, and has no state. */
final class SimFiles extends RecordContract {
    static final ContractId ID = new ContractId("files");

    /** Answers with the document's commitment. */
    public record Keep(Attachment<SimDocument> document) implements Call<Hash> {}

    SimFiles() {
        super(ID.name(), 1);
        call(Keep.class, (keep, context) -> keep.document().commitment());
    }
}
