package org.tallystick.node;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.model.LedgerException;

/**
 * Thrown for an invalid setting. The message is one sentence that identifies it.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Correct that setting.
 */
public final class SettingException extends LedgerException {
    private static final long serialVersionUID = 1L;
    private static final int WEIGHT_OF_SHARED_PAIR = 4;
    private static final int MIN_PERCENT_SHARED = 40;

    /** Creates the exception. The message is one sentence that names the setting and the remedy. */
    public SettingException(String message) {
        super(message);
    }

    /**
     * Creates an exception for an unknown setting name. It suggests the closest match or, if none is close, a missing extension.
     *
     * @param known the names of all settings
     */
    public static SettingException unknown(String name, List<String> known) {
        String message = "there is no setting " + name + "; remove it";
        Optional<String> nearest = known.stream()
                .filter(candidate -> isClose(name, candidate))
                .max(Comparator.comparingLong(candidate -> similarity(name, candidate)));
        if (nearest.isPresent()) {
            return new SettingException(message + ", or write " + nearest.get());
        }
        if (("." + name).contains(".application.")) {
            return new SettingException(message); // extensions cannot declare such names
        }
        return new SettingException(message + ", or add the extension that declares it to the class path:"
                + " as a dependency, or with TALLYSTICK_CLASSPATH for the CLI");
    }

    /** Ignores the leading segments that both names have, since a common prefix says nothing about the rest. */
    private static boolean isClose(String name, String candidate) {
        int start = 0;
        for (int i = 0; i < Math.min(name.length(), candidate.length()) && name.charAt(i) == candidate.charAt(i); i++) {
            if (name.charAt(i) == '.') {
                start = i + 1;
            }
        }
        long shared = sharedPairs(name.substring(start), candidate.substring(start));
        return shared > 0 && 100 * shared >= (long) MIN_PERCENT_SHARED * (name.length() - start - 1);
    }

    /** Counts shared bigrams. Length is penalised, because long names share bigrams by coincidence. */
    private static long similarity(String name, String candidate) {
        return WEIGHT_OF_SHARED_PAIR * sharedPairs(name, candidate) - candidate.length();
    }

    private static long sharedPairs(String name, String candidate) {
        return IntStream.range(0, name.length() - 1)
                .mapToObj(start -> name.substring(start, start + 2))
                .filter(candidate::contains)
                .count();
    }
}
