package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.model.Hash;

/**
 * What a mother has signed and refused, and the letters that she has used. A refusal binds every later phone. Methods reject the
 * operation with a reason.
 *
 * @param letters the letters that were used on a phone, in order; only the phone of the last one can sign
 * @param signed her last signature for the insurer; empty before the first, and while she has no consent
 * @param move her consent that another organisation takes over
 * @param withdrawnWith the number of letters used when she withdrew her consent; empty once that phone has given it again
 * @param bindingRejections the positions in the log of the lines that earlier phones have rejected
 * @param isContested whether she has reported a phone as not hers, which ends her consent for good
 */
public record MotherConsent(
        List<UsedLetter> letters,
        Optional<Signed<CareConsent>> signed,
        Optional<MoveWish> move,
        Optional<Integer> withdrawnWith,
        List<Integer> bindingRejections,
        boolean isContested) {
    static final MotherConsent NONE =
            new MotherConsent(List.of(), Optional.empty(), Optional.empty(), Optional.empty(), List.of(), false);

    /** How long a case is not billed after a change of phones, so that the mother can contest it. */
    static final Duration CONTEST_PERIOD = Duration.ofDays(7);

    /**
     * A letter that was used on a phone.
     *
     * @param credential its id in {@code ResidentDevices}
     * @param addressKey its address, as {@code PolicyRegister} compares it
     * @param isRedirected whether an earlier letter of the case had another address or policy
     */
    public record UsedLetter(
            Hash credential, String addressKey, boolean isFromDesk, boolean isRedirected, Instant at) {}

    /** A consent addressed to another care organisation, with the log summary at that time. */
    public record MoveWish(Signed<CareConsent> consent, LogSummary summary) {
        String to() {
            return consent.statement().recipient();
        }
    }

    /** Returns the position of a letter in {@link #letters}, or -1 if it has not been used. */
    int positionOf(Hash credential) {
        return letters.stream().map(UsedLetter::credential).toList().indexOf(credential);
    }

    /** Returns the letter of the phone that may sign. */
    Optional<Hash> lastCredential() {
        return letters.stream().map(UsedLetter::credential).reduce((earlier, later) -> later);
    }

    /** Returns the end of the period for contesting the last phone, unless that is the first phone. */
    Optional<Instant> contestableUntil() {
        return letters.stream()
                .skip(1)
                .map(letter -> letter.at().plus(CONTEST_PERIOD))
                .reduce((earlier, later) -> later);
    }

    /** Whether the last phone is barred from consenting. */
    boolean isFinallyWithdrawn() {
        return isContested
                || withdrawnWith.filter(count -> count != letters.size()).isPresent();
    }

    /** Whether the phone that may sign got its code from two employees. */
    boolean isLastFromDesk() {
        return !letters.isEmpty() && letters.get(letters.size() - 1).isFromDesk();
    }

    /** Her rejections so far become binding. Her signatures remain valid, unless they were made with a code from staff. */
    MotherConsent withLetter(UsedLetter letter, VisitLog log) {
        List<UsedLetter> all =
                Stream.concat(letters.stream(), Stream.of(letter)).toList();
        MotherConsent next = new MotherConsent(all, signed, move, withdrawnWith, log.rejections(), isContested);
        return isLastFromDesk() ? next.lapsed() : next;
    }

    MotherConsent given(Signed<CareConsent> consent) {
        Operation.require(!isFinallyWithdrawn(), "WithdrawnOnOtherPhone");
        return new MotherConsent(letters, Optional.of(consent), move, Optional.empty(), bindingRejections, isContested);
    }

    MotherConsent withMove(Optional<MoveWish> wish) {
        Operation.require(wish.isEmpty() || !isFinallyWithdrawn(), "WithdrawnOnOtherPhone");
        return new MotherConsent(letters, signed, wish, withdrawnWith, bindingRejections, isContested);
    }

    /** Her signature no longer fits the case, but she has refused nothing. */
    MotherConsent lapsed() {
        return ended(withdrawnWith, isContested);
    }

    /** A later phone cannot make an earlier withdrawal its own. */
    MotherConsent withdrawn() {
        return ended(withdrawnWith.or(() -> Optional.of(letters.size())), isContested);
    }

    MotherConsent contested() {
        return ended(withdrawnWith, /* contested= */ true);
    }

    private MotherConsent ended(Optional<Integer> withdrawal, boolean contested) {
        return new MotherConsent(letters, Optional.empty(), Optional.empty(), withdrawal, bindingRejections, contested);
    }
}
