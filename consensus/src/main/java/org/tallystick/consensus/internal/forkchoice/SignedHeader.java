package org.tallystick.consensus.internal.forkchoice;

import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Evidence that a validator has proposed or sealed a block, which peers return to it in case it was rolled back.
 *
 * @param header of the block
 * @param isProposal whether the signature is that of a proposal, and not a seal
 * @param signature unverified
 */
public record SignedHeader(BlockHeader header, boolean isProposal, Bytes signature) {
    /** Returns what a proposal signs in place of the block's hash, so that its signature is not a seal. */
    public static Hash proposalDigest(Hash block) {
        return Sha256.hash(new CanonicalWriter(64).text("proposal").hash(block).toBytes());
    }

    /** Returns a block without a body whose seal is valid exactly if this signature is. */
    SealedBlock forVerification() {
        Hash hash = HeaderCodec.hash(header);
        return new SealedBlock(
                new ProposedBlock(header, isProposal ? proposalDigest(hash) : hash, Bytes.EMPTY), signature);
    }
}
