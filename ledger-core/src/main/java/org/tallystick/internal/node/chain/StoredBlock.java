package org.tallystick.internal.node.chain;

import org.tallystick.model.Bytes;

/**
 * A final block as it is stored and sent to syncing peers.
 *
 * @param header the encoded header
 * @param body the encoded transactions
 * @param certificate the block's own finality certificate; empty if only a later block has one
 * @param receipts the encoded receipts; empty only if they were not requested
 * @param nextConfig the encoded next configuration, for the last block of an epoch; empty if receipts were not requested
 */
public record StoredBlock(Bytes header, Bytes body, Bytes certificate, Bytes receipts, Bytes nextConfig) {
    /** Creates a block that is not the last of its epoch. */
    public StoredBlock(Bytes header, Bytes body, Bytes certificate, Bytes receipts) {
        this(header, body, certificate, receipts, Bytes.EMPTY);
    }

    /** Creates a block without receipts, which syncing nodes compute themselves. */
    public StoredBlock(Bytes header, Bytes body, Bytes certificate) {
        this(header, body, certificate, Bytes.EMPTY, Bytes.EMPTY);
    }

    /** Returns the total size in bytes. */
    public int size() {
        return header.size() + body.size() + certificate.size() + receipts.size() + nextConfig.size();
    }
}
