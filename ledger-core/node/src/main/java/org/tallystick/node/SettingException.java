package org.tallystick.node;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.model.LedgerException;

/** A setting is wrong. The message is one sentence that names it. */
public final class SettingException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** With that sentence. */
    public SettingException(String message) {
        super(message);
    }

    /** For a name that is none of the known ones; suggests the one that shares most pairs of letters with it. */
    public static SettingException unknown(String name, List<String> known) {
        String nearest = Collections.max(
                known,
                Comparator.comparingLong(other -> 4
                                * IntStream.range(1, name.length())
                                        .filter(i -> other.contains(name.substring(i - 1, i + 1)))
                                        .count()
                        - other.length()));
        return new SettingException("there is no setting " + name + "; remove it, or write " + nearest);
    }
}
