package org.tallystick.application.internal.signin;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the claim in which an identity broker states a citizen service number (BSN). */
public final class BsnClaim {
    /** DigiD's sector code for a BSN is all zeros; other sectors have other numbers. A leading zero may be missing. */
    private static final Pattern CLAIM = Pattern.compile("(?:[sS]00000000:)?(\\d{8,9})");

    private static final int DIGITS = 9;
    private static final int MODULUS = 11;

    private BsnClaim() {}

    /** Returns the nine digits; empty for another sector, or a number that fails the eleven test. */
    public static Optional<String> parse(String claim) {
        Matcher parts = CLAIM.matcher(claim);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String bsn = "0".repeat(DIGITS - parts.group(1).length()) + parts.group(1);
        int sum = -(bsn.charAt(DIGITS - 1) - '0');
        for (int i = 0; i < DIGITS - 1; i++) {
            sum += (DIGITS - i) * (bsn.charAt(i) - '0');
        }
        return Long.parseLong(bsn) > 0 && sum % MODULUS == 0 ? Optional.of(bsn) : Optional.empty();
    }
}
