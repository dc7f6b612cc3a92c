package org.tallystick.contract;

import java.util.Objects;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.MaxBytes;

/**
 * An encoded call to any contract, for use in a proposal.
 *
 * @param contract the contract id
 * @param call the call data in the contract's encoding
 */
public record EncodedCall(
        @MaxBytes(64) String contract, @MaxBytes(3072) Bytes call) {
    /** Checks the id. */
    public EncodedCall {
        Objects.requireNonNull(call, "call");
        contract = new ContractId(contract).name();
    }

    /** Encodes a call to a record-based contract. */
    public static EncodedCall of(ContractCodec contract, Call<?> call) {
        return new EncodedCall(contract.id().name(), contract.encode(call));
    }
}
