package org.tallystick.examples.municipality.till;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.model.AccountId;

/**
 * The codes that phones show now: at most one for each key. They are in memory only; after a restart a phone gets a new one. Safe
 * for use by several threads; never blocks.
 */
final class Checkouts {
    /** With 100 phones at tills, a shop that guesses all day can put one question in five years. */
    static final int WRONG_DIGITS_AN_HOUR = 20;

    private static final int DIGITS = 8;
    private static final int POSSIBLE_DIGITS = 100_000_000;
    private static final int CODE_BYTES = 16;

    private final SecureRandom random = new SecureRandom();
    private final Tries wrongDigits = new Tries(WRONG_DIGITS_AN_HOUR, Duration.ofHours(1));
    private final Map<AccountId, PhoneCheckout> byPhone = new HashMap<>();
    private final Map<String, PhoneCheckout> byCode = new HashMap<>();

    /** A new checkout in place of the phone's last; but that one while a shop can still use its pass. */
    synchronized PhoneCheckout open(AccountId phone, List<AccountId> cards, Instant now) {
        PhoneCheckout last = byPhone.get(phone);
        if (last != null) {
            last.end();
            if (last.openPayment().isPresent() && !last.hasLapsed(now)) {
                return last;
            }
            last.codes().forEach(byCode::remove);
        }
        PhoneCheckout checkout = new PhoneCheckout(newCode(), newDigits(), cards, now);
        byPhone.put(phone, checkout);
        checkout.codes().forEach(code -> byCode.put(code, checkout));
        return checkout;
    }

    /** Capitals and digits only, which a hand scanner types alike on most keyboards. */
    private String newCode() {
        byte[] secret = new byte[CODE_BYTES];
        random.nextBytes(secret);
        return "TS1" + HexFormat.of().withUpperCase().formatHex(secret);
    }

    private String newDigits() {
        return Stream.generate(() -> String.format(Locale.ROOT, "%08d", random.nextInt(POSSIBLE_DIGITS)))
                .filter(digits -> !byCode.containsKey(digits))
                .findFirst()
                .orElseThrow();
    }

    synchronized Optional<PhoneCheckout> lastOf(AccountId phone) {
        return Optional.ofNullable(byPhone.get(phone));
    }

    /** Refuses with {@code NotShowing} unless the code is the phone's own. */
    synchronized PhoneCheckout ofPhone(AccountId phone, String code, Instant now) {
        return lastOf(phone)
                .filter(checkout -> checkout.codes().contains(code) && !checkout.hasLapsed(now))
                .orElseThrow(() -> Operation.refusal("NotShowing"));
    }

    /** The checkout that waits for a question under a code; else {@code NotShowing}, or {@code TooManyWrongDigits}. */
    synchronized PhoneCheckout shownTo(AccountId shop, String code, Instant now) {
        boolean isGuessable = code.length() == DIGITS;
        Operation.require(!isGuessable || wrongDigits.hasLeft(shop, now), "TooManyWrongDigits");
        PhoneCheckout checkout = byCode.get(code);
        if (checkout != null && checkout.isShowing() && !checkout.hasLapsed(now)) {
            return checkout;
        }
        if (isGuessable) {
            wrongDigits.take(shop, now);
        }
        throw Operation.refusal("NotShowing");
    }

    /** Empty for all codes but those to which this shop has put its question, so it tells nothing to one that guesses. */
    synchronized Optional<PhoneCheckout> askedBy(AccountId shop, String code) {
        return Optional.ofNullable(byCode.get(code)).filter(checkout -> checkout.isAskedBy(shop));
    }

    /** Forgets what has lapsed. */
    synchronized void sweep(Instant now) {
        byPhone.values()
                .removeIf(
                        checkout -> checkout.hasLapsed(now) && byCode.keySet().removeAll(Set.copyOf(checkout.codes())));
        wrongDigits.sweep(now);
    }
}
