package org.tallystick.proof;

import java.util.function.Supplier;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.merkle.KeyProofs;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Proof.Ancestor;
import org.tallystick.proof.ProofCheck.InvalidProofException;
import org.tallystick.proof.VerificationResult.Reason;

/** Verifies claims against the Merkle roots of a header that is known to be final. */
final class ClaimCheck {
    private final BlockHeader header;
    private final BlockHeader attested;

    ClaimCheck(Proof proof) {
        this.header = proof.subject();
        this.attested = proof.attested();
    }

    /** Whether the history root of an attested block contains a hash at the older block's height. */
    static boolean isAncestor(Hash hash, Ancestor ancestor, BlockHeader attested) {
        return MerkleProofs.verifyInclusion(
                MerkleTree.leafHash(hash.toBytes()),
                ancestor.header().height(),
                attested.height(),
                ancestor.path(),
                attested.historyRoot());
    }

    void check(Claim claim) throws InvalidProofException {
        if (claim instanceof Claim.Included included) {
            require(
                    MerkleProofs.verifyInclusion(
                            EncodedTransaction.of(included.transaction()).leaf(),
                            included.index(),
                            header.transactionCount(),
                            included.path(),
                            header.transactionRoot()),
                    () -> "transaction "
                            + TransactionCodec.id(included.transaction().body()) + " is not proven to be at index "
                            + included.index());
        } else if (claim instanceof Claim.Ended ended) {
            require(
                    holds(ended),
                    () -> "the outcome of transaction " + ended.receipt().transactionId()
                            + " is not proven to be this one");
        } else if (claim instanceof Claim.Held held) {
            Hash key = StateKeys.hash(held.space(), held.key());
            require(
                    KeyProofs.root(held.proof(), key, held.value().map(Sha256::hash))
                            .filter(header.stateRoot()::equals)
                            .isPresent(),
                    () -> "the key " + held.key() + " of '" + held.space() + "' is not proven to have "
                            + (held.value().isPresent() ? "this value" : "no value"));
        } else if (claim instanceof Claim.Logged logged) {
            check(logged.segment());
            require(
                    logged.entry().isPresent(),
                    () -> "entry " + logged.index() + " of the log " + logged.log() + " is not proven to be this one");
        } else if (claim instanceof Claim.Continues continues) {
            require(
                    MerkleProofs.verifyConsistency(
                            continues.size(),
                            continues.root(),
                            header.height(),
                            header.historyRoot(),
                            continues.path()),
                    () -> "the history of the first " + continues.size() + " blocks with root " + continues.root()
                            + " is not proven to be a prefix of its history");
        } else if (claim instanceof Claim.Link link) {
            Hash leaf = MerkleTree.leafHash(link.block().toBytes());
            ProofCheck.require(
                    MerkleProofs.verifyInclusion(
                            leaf, link.height(), attested.height(), link.path(), attested.historyRoot()),
                    Reason.BAD_ANCESTOR,
                    "block " + attested.height() + " is not proven to descend from " + link.block());
        } else {
            throw new AssertionError(claim);
        }
    }

    private boolean holds(Claim.Ended ended) {
        Receipt receipt = ended.receipt();
        return receipt.height() == header.height()
                && MerkleProofs.verifyInclusion(
                        ReceiptCodec.leaf(receipt),
                        receipt.index(),
                        header.transactionCount(),
                        ended.path(),
                        header.receiptRoot());
    }

    /** The message is built only for a failure, since it takes longer than the check. */
    private void require(boolean holds, Supplier<String> otherwise) throws InvalidProofException {
        if (!holds) {
            throw new InvalidProofException(Reason.BAD_CLAIM, "of block " + header.height() + ": " + otherwise.get());
        }
    }
}
