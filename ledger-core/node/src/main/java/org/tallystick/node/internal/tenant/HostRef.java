package org.tallystick.node.internal.tenant;

import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * One host of an organisation.
 *
 * @param id random, and kept with its register; a host that has lost its volume is another one
 * @param address HOST:PORT at which it was last known; may be empty
 */
public record HostRef(String id, String address) {
    private static final int CODE_LENGTH = 12;

    /** The code by which an operator declares that this host has lost a ledger for good. It fits no other host or ledger. */
    public String lossCode(Hash chain) {
        return codeOf(chain.toString());
    }

    /** The same for one attempt to move a ledger to this host. It stays in the tenant's settings, and must fit no later attempt. */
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
