package org.tallystick.examples.municipality.till;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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

/** In-memory registry of open checkouts, at most one per key. After a restart a phone gets a new code. Thread-safe; never blocks. */
final class Checkouts {
    /** With 100 open checkouts, a shop that guesses all day hits one in five years. */
    static final int MAX_WRONG_DIGITS_PER_HOUR = 20;

    private static final int DIGITS = 8;
    private static final int POSSIBLE_DIGITS = 100_000_000;
    private static final int CODE_BYTES = 16;

    private final SecureRandom random = new SecureRandom();
    private final CheckoutRateLimiter wrongDigits =
            new CheckoutRateLimiter(MAX_WRONG_DIGITS_PER_HOUR, Duration.ofHours(1));
    private final Map<AccountId, PhoneCheckout> byPhone = new HashMap<>();
    private final Map<String, PhoneCheckout> byCode = new HashMap<>();
    private final InstantSource ledgerTime;

    /** Ledger time applies to passes. The methods take the host's time. */
    Checkouts(InstantSource ledgerTime) {
        this.ledgerTime = ledgerTime;
    }

    /** Replaces the phone's last checkout, or returns it while a shop can still use its pass. */
    synchronized PhoneCheckout open(AccountId phone, List<AccountId> cards, Instant now) {
        PhoneCheckout last = byPhone.get(phone);
        if (last != null) {
            last.end();
            if (last.openPayment().isPresent() && !last.isExpired(now)) {
                return last;
            }
            last.codes().forEach(byCode::remove);
        }
        PhoneCheckout checkout = new PhoneCheckout(newCode(), newDigits(), cards, ledgerTime, now);
        byPhone.put(phone, checkout);
        checkout.codes().forEach(code -> byCode.put(code, checkout));
        return checkout;
    }

    /** Uppercase letters and digits only, which a handheld scanner types identically on most keyboard layouts. */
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

    /** Rejects with {@code NotShowing} unless the code is the phone's own. */
    synchronized PhoneCheckout ofPhone(AccountId phone, String code, Instant now) {
        return lastOf(phone)
                .filter(checkout -> checkout.codes().contains(code) && !checkout.isExpired(now))
                .orElseThrow(() -> Operation.rejection("NotShowing"));
    }

    /**
     * Returns the checkout awaiting a payment request under a code; otherwise rejects with {@code NotShowing} or
     * {@code TooManyWrongDigits}.
     */
    synchronized PhoneCheckout shownTo(AccountId shop, String code, Instant now) {
        boolean isGuessable = code.length() == DIGITS;
        Operation.require(!isGuessable || wrongDigits.hasLeft(shop, now), "TooManyWrongDigits");
        PhoneCheckout checkout = byCode.get(code);
        if (checkout != null && checkout.isShowing() && !checkout.isExpired(now)) {
            return checkout;
        }
        if (isGuessable) {
            wrongDigits.tryAcquire(shop, now);
        }
        throw Operation.rejection("NotShowing");
    }

    /** Returns empty unless this shop sent the code's payment request, so guessing reveals nothing. */
    synchronized Optional<PhoneCheckout> requestedBy(AccountId shop, String code) {
        return Optional.ofNullable(byCode.get(code)).filter(checkout -> checkout.isRequestedBy(shop));
    }

    /** Evicts expired entries. */
    synchronized void sweep(Instant now) {
        byPhone.values()
                .removeIf(
                        checkout -> checkout.isExpired(now) && byCode.keySet().removeAll(Set.copyOf(checkout.codes())));
        wrongDigits.sweep(now);
    }
}
