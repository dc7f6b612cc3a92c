package org.tallystick.anchor;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence.Covered;
import org.tallystick.anchor.AnchorEvidence.Renewal;
import org.tallystick.anchor.AnchorEvidence.WitnessReceipt;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Unchecked;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.Hash;

/**
 * Verifies an anchor's receipts through their renewals (RFC 4998, section 5.3). The key of an expired certificate may have
 * leaked and could sign any date, so an expired time stamp is accepted only if an accepted one covered it before expiry.
 */
record ReceiptCheck(WitnessTrust witnesses, AnchorEvidence evidence) {
    /**
     * Returns one finding per receipt of the checkpoint.
     *
     * @throws MalformedException if a renewal does not cover a receipt that it references
     */
    List<Finding> findings(Instant now) throws MalformedException {
        checkPaths();
        Hash digest = Sha256.hash(evidence.checkpoint());
        List<Finding> own = new ArrayList<>();
        evidence.receipts().forEach(receipt -> own.add(check(receipt, digest)));
        evidence.renewals().forEach(renewal -> own.add(check(renewal.receipt(), renewal.root())));

        int receipts = evidence.receipts().size();
        List<Finding> renewed = new ArrayList<>(own);
        for (int position = own.size() - 1; position >= receipts; position--) {
            for (Covered covered : evidence.renewals().get(position - receipts).covered()) {
                if (renewed.get(position) instanceof Confirmed renewal
                        && own.get(covered.position()) instanceof Confirmed earlier
                        && !renewal.time().isAfter(expiryOf(earlier))) {
                    renewed.set(covered.position(), extendedBy((Confirmed) renewed.get(covered.position()), renewal));
                }
            }
        }
        return renewed.subList(0, receipts).stream()
                .map(finding -> asOf(now, finding))
                .toList();
    }

    private void checkPaths() throws MalformedException {
        List<WitnessReceipt> earlier = new ArrayList<>(evidence.receipts());
        for (Renewal renewal : evidence.renewals()) {
            for (Covered covered : renewal.covered()) {
                Hash leaf = MerkleTree.leafHash(earlier.get(covered.position()).bytes());
                if (!MerkleProofs.verifyInclusion(
                        leaf, covered.index(), renewal.size(), covered.path(), renewal.root())) {
                    throw new MalformedException("a renewal does not cover the receipt that it references");
                }
            }
            earlier.add(renewal.receipt());
        }
    }

    private Finding check(WitnessReceipt receipt, Hash digest) {
        return witnesses.check(receipt.kind(), receipt.bytes(), digest);
    }

    private static Confirmed extendedBy(Confirmed stamp, Confirmed renewal) {
        Optional<Instant> end = expiryOf(renewal).isAfter(expiryOf(stamp)) ? renewal.validUntil() : stamp.validUntil();
        return new Confirmed(stamp.witness(), stamp.time(), end);
    }

    private static Finding asOf(Instant now, Finding finding) {
        if (finding instanceof Confirmed stamp && now.isAfter(expiryOf(stamp))) {
            return new Unchecked("the stamp of " + stamp.witness() + " at " + stamp.time() + " was good until "
                    + expiryOf(stamp) + ", and this file has no trusted renewal of it; add the anchor again");
        }
        return finding;
    }

    private static Instant expiryOf(Confirmed stamp) {
        return stamp.validUntil().orElse(Instant.MAX);
    }
}
