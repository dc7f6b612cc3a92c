package org.tallystick.contract.registry;

import org.tallystick.contract.Call;
import org.tallystick.contract.Label;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Parameters;

/**
 * Brings a new contract, a new version of one, or a new protocol into force. Counts only in a proposal; {@code
 * LedgerGovernance.release} makes one for a contract.
 *
 * @param name the contract's id, or {@link #PROTOCOL}
 * @param version above the one in force
 * @param fingerprint of the contract's classes and records
 * @param schema SHA-256 of the contract's schema with its labels, which the validators supply
 * @param height of the first block that it executes; later if a quorum of validators does not carry it by then
 */
@Label(in = "en", value = "Bring version {version} of {name} into force from block {height}.")
@Label(in = "nl", value = "Laat versie {version} van {name} ingaan vanaf blok {height}.")
public record Release(@MaxBytes(64) String name, int version, Hash fingerprint, Hash schema, long height)
        implements Call<Void> {
    /** The name of the ledger's own rules, which no contract can have. */
    public static final String PROTOCOL = "the protocol";

    /** Checks name and height. */
    public Release {
        name = name.equals(PROTOCOL) ? name : new ContractId(name).name();
        if (height < 0) {
            throw new IllegalArgumentException("a height is at least 0, not " + height);
        }
    }

    /** Raises {@link Parameters#protocol()}, which begins a new epoch. */
    public static Release protocol(int number, long height) {
        return new Release(PROTOCOL, number, Hash.ZERO, Sha256.hash(Bytes.EMPTY), height);
    }

    /** Whether it is about the ledger's own rules. */
    public boolean isProtocol() {
        return name.equals(PROTOCOL);
    }
}
