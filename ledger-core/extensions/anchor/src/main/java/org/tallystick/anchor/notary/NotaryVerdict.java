package org.tallystick.anchor.notary;

import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.anchor.contract.Notary.Notarization;
import org.tallystick.anchor.contract.Notary.SignedRoot;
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

        /** Finds a proven file with identical content, preferring one with the same name. Returns empty if there is none. */
        public Optional<NotarizedFile> find(NotarizedFile file) {
            return files.contains(file)
                    ? Optional.of(file)
                    : files.stream().filter(file::hasContentOf).findFirst();
        }

        /** Returns whether this entry is the declared successor of the given entry and has the same signer. */
        public boolean follows(Proven earlier) {
            return key.signer().equals(earlier.key.signer()) && entry.follows().equals(Optional.of(earlier.key.root()));
        }
    }

    /**
     * Verification failed.
     *
     * @param reason why the ledger proof was rejected; also {@code BAD_CLAIM} if it is valid but does not cover these files
     * @param message a single line that is safe to print
     */
    record Unproven(VerificationResult.Reason reason, String message) implements NotaryVerdict {
        /** Sanitises the message for printing. */
        public Unproven {
            message = SafeText.line(message);
        }
    }
}
