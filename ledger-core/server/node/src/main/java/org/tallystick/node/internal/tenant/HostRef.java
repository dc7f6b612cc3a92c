package org.tallystick.node.internal.tenant;

import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Identifies one of an organisation's hosts.
 *
 * @param id a random id stored with the host's registry; a host that loses its volume gets a new identity
 * @param address the last known HOST:PORT; may be empty
 */
public record HostRef(String id, String address) {
    private static final int CODE_LENGTH = 12;

    /** Returns the code with which an operator declares that this host has permanently lost a ledger. It is specific to both. */
    public String lossCode(Hash chain) {
        return codeOf(chain.toString());
    }

    /**
     * Returns the loss code for one migration attempt to this host. It stays in the tenant's settings, so it must not match a
     * later attempt.
     */
    public String lossCode(Hash chain, long generation) {
        return codeOf(chain + " " + generation);
    }

    private String codeOf(String lost) {
        return Sha256.hash(Bytes.utf8("tallystick lost host " + id + " " + lost))
                .toHex()
                .substring(0, CODE_LENGTH);
    }

    @Override
    public String toString() {
        return "the host " + id + (address.isEmpty() ? "" : " at " + address);
    }
}
