package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * A mother's credentials and signed consents.
 *
 * @param code the account of the code in her last letter. The code itself is known only to the browser that printed it
 * @param letters all that were printed, in order
 * @param phone empty until the last letter has been used
 * @param consent her last signature for the insurer; empty before the first, and after she has withdrawn it
 * @param move her consent that another organisation takes over
 */
public record MotherKeys(
        AccountId code,
        List<PrintedLetter> letters,
        Optional<AccountId> phone,
        Optional<Signed<CareConsent>> consent,
        Optional<MoveWish> move) {
    /** The first character of a letter's code. */
    public static final char LETTER_KIND = 'K';

    static final int MAX_LETTERS = 10;

    /** Records who has seen a letter's code. */
    public record PrintedLetter(Hash printer, Instant at) {}

    /** A consent addressed to another care organisation, with the log summary at that time. */
    public record MoveWish(Signed<CareConsent> consent, LogSummary summary) {
        String to() {
            return consent.statement().recipient();
        }
    }

    static MotherKeys first(AccountId code, PrintedLetter letter) {
        return new MotherKeys(code, List.of(letter), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Invalidates the previous letter and its phone. Her signatures remain valid. */
    MotherKeys withLetter(AccountId next, PrintedLetter letter) {
        Operation.require(letters.size() < MAX_LETTERS, "CareLogFull");
        List<PrintedLetter> all =
                Stream.concat(letters.stream(), Stream.of(letter)).toList();
        return new MotherKeys(next, all, Optional.empty(), consent, move);
    }

    /** A letter is single-use, since it is kept in the home where the carer works. */
    MotherKeys onPhone(AccountId key) {
        Operation.require(phone.map(key::equals).orElse(!key.equals(code)), "CareLetterUsed");
        return new MotherKeys(code, letters, Optional.of(key), consent, move);
    }

    MotherKeys withConsent(Optional<Signed<CareConsent>> signed) {
        return new MotherKeys(code, letters, phone, signed, signed.isPresent() ? move : Optional.empty());
    }

    MotherKeys withMove(Optional<MoveWish> wish) {
        return new MotherKeys(code, letters, phone, consent, wish);
    }

    boolean wasPrintedBy(Hash person) {
        return letters.stream().anyMatch(letter -> letter.printer().equals(person));
    }
}
