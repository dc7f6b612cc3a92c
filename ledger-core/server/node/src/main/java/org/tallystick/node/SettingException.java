package org.tallystick.node;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.model.LedgerException;

/** Thrown for an invalid setting. The message is one sentence that identifies it. */
public final class SettingException extends LedgerException {
    private static final long serialVersionUID = 1L;
    private static final int WEIGHT_OF_SHARED_PAIR = 4;

    /** Creates the exception. The message is one sentence that names the setting and the remedy. */
    public SettingException(String message) {
        super(message);
    }

    /**
     * Creates an exception for a misspelt setting name, suggesting the closest match.
     *
     * @param known the names of all settings; not empty
     */
    public static SettingException unknown(String name, List<String> known) {
        String nearest = Collections.max(known, Comparator.comparingLong(candidate -> similarity(name, candidate)));
        return new SettingException("there is no setting " + name + "; remove it, or write " + nearest);
    }

    /** Counts shared bigrams. Length is penalised, because long names share bigrams by coincidence. */
    private static long similarity(String name, String candidate) {
        long sharedPairs = IntStream.range(0, name.length() - 1)
                .mapToObj(start -> name.substring(start, start + 2))
                .filter(candidate::contains)
                .count();
        return WEIGHT_OF_SHARED_PAIR * sharedPairs - candidate.length();
    }
}
