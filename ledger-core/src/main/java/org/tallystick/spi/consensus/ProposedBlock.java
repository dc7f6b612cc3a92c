package org.tallystick.spi.consensus;

import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * A block as seen by a consensus engine: a decoded header and an opaque body.
 *
 * @param header the header
 * @param hash the header's hash
 * @param body the encoded transactions, see {@code org.tallystick.internal.common.codec.BlockCodec}
 */
@Experimental
public record ProposedBlock(BlockHeader header, Hash hash, Bytes body) {}
