package org.tallystick.contract;

import java.util.Objects;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.MaxBytes;

/**
 * A call of any contract, as part of a proposal.
 *
 * @param contract the contract's id
 * @param call as the contract encodes it
 */
public record EncodedCall(
        @MaxBytes(64) String contract, @MaxBytes(3072) Bytes call) {
    /** Checks the id. */
    public EncodedCall {
        Objects.requireNonNull(call, "call");
        contract = new ContractId(contract).name();
    }

    /** A call of a contract that is written with records. */
    public static EncodedCall of(ContractCodec contract, Call<?> call) {
        return new EncodedCall(contract.id().name(), contract.encode(call));
    }
}
