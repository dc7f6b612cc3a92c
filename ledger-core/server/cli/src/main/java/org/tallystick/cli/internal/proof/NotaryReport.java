package org.tallystick.cli.internal.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.contract.Notary.Notarization;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryVerdict;
import org.tallystick.model.SafeText;

/**
 * The {@code check-proof} report for a notary proof.
 *
 * @param given the files to compare
 */
record NotaryReport(NotaryVerdict.Proven proven, List<NotarizedFile> given) {
    /**
     * Success requires that files were compared. A verifier that specifies a witness does not trust the ledger's time, and
     * anyone can time-stamp a backdated entry today. With a witness, the verdict therefore covers only the witness's time.
     */
    ProofVerdict verdict(boolean isWitnessed) {
        if (given.isEmpty()) {
            return ProofVerdict.NOT_COMPARED;
        }
        boolean areAllFound = given.stream().allMatch(file -> proven.find(file).isPresent());
        if (!areAllFound) {
            return ProofVerdict.FILE_DIFFERS;
        }
        return isWitnessed ? ProofVerdict.WITNESSED : ProofVerdict.EXISTED;
    }

    List<String> lines() {
        Notarization entry = proven.entry();
        List<String> lines = new ArrayList<>();
        lines.add("The notary recorded the root " + proven.key().root().toHex() + " at " + entry.time() + ", in block "
                + entry.height() + ".");
        lines.add(proven.key()
                .signer()
                .map(account -> "The account " + account.hash().toHex() + " signed it.")
                .orElse("It names no signer."));
        entry.follows()
                .ifPresent(earlier -> lines.add("It is version " + entry.version() + ", and follows the root "
                        + earlier.toHex() + " of the same signer."));
        if (given.isEmpty()) {
            proven.files().stream()
                    .sorted(Comparator.comparing(NotarizedFile::name))
                    .forEach(file -> lines.add("It covers " + SafeText.quote(file.name()) + ": " + file.size()
                            + " bytes, SHA-256 " + file.digest().toHex() + "."));
        }
        given.forEach(file -> lines.add(SafeText.quote(file.name()) + comparison(file)));
        return lines;
    }

    private String comparison(NotarizedFile file) {
        Optional<NotarizedFile> found = proven.find(file);
        if (found.isEmpty()) {
            return " is NOT in the proof: it was changed, or is another file.";
        }
        return found.get().equals(file)
                ? " is in the proof."
                : " is in the proof, under the name "
                        + SafeText.quote(found.get().name()) + ".";
    }
}
