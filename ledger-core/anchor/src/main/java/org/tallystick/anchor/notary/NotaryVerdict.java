package org.tallystick.anchor.notary;

import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.contracts.notary.Notary.Notarization;
import org.tallystick.contracts.notary.Notary.SignedRoot;
import org.tallystick.model.SafeText;
import org.tallystick.proof.VerificationResult;

/** The result of verifying a {@link NotaryProof}. */
public sealed interface NotaryVerdict {
    /**
     * Files with these hashes existed at the entry's time, provided that enough of the attesting validators are honest. Use
     * {@link #find} to check whether a particular file is among them.
     *
     * @param key the root, and the account that has signed it
     * @param entry the time, and the earlier version
     * @param files those that the proof shows; the root may cover more
     * @param ledger who attests it
     * @param anchor as the file has it, <b>not verified</b>: give it with {@code ledger} to an {@link AnchorVerifier}
     */
    record Proven(
            SignedRoot key,
            Notarization entry,
            List<NotarizedFile> files,
            VerificationResult.Verified ledger,
            Optional<AnchorEvidence> anchor)
            implements NotaryVerdict {
        /** Copies the list. */
        public Proven {
            files = List.copyOf(files);
        }

        /** The proven file with the content of this one, under the same name if there is one. Empty if a byte differs. */
        public Optional<NotarizedFile> find(NotarizedFile file) {
            return files.contains(file)
                    ? Optional.of(file)
                    : files.stream().filter(file::hasContentOf).findFirst();
        }

        /** Whether this is a later version of exactly that entry, by the same signer. */
        public boolean follows(Proven earlier) {
            return key.signer().equals(earlier.key.signer()) && entry.follows().equals(Optional.of(earlier.key.root()));
        }
    }

    /**
     * The file proves nothing.
     *
     * @param reason that of the ledger's proof; {@code BAD_CLAIM} also if that is valid and does not have these files
     * @param message one line that is safe to print
     */
    record Unproven(VerificationResult.Reason reason, String message) implements NotaryVerdict {
        /** Makes the message safe to print. */
        public Unproven {
            message = SafeText.line(message);
        }
    }
}
