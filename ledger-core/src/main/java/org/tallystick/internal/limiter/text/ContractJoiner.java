package org.tallystick.internal.limiter.text;

import java.util.StringJoiner;
import org.tallystick.internal.limiter.Sizes;

/** Takes the place of {@link StringJoiner}, and charges for the delimiters too. Not thread-safe. */
public final class ContractJoiner {
    private final StringJoiner joiner;
    private final int delimiterLength;
    private int parts;

    public ContractJoiner(CharSequence delimiter) {
        this(delimiter, "", "");
    }

    public ContractJoiner(CharSequence delimiter, CharSequence prefix, CharSequence suffix) {
        Metering.allocate((long) Sizes.BOXED_ELEMENT + delimiter.length() + prefix.length() + suffix.length());
        joiner = new StringJoiner(delimiter, prefix, suffix);
        delimiterLength = delimiter.length();
    }

    public ContractJoiner add(CharSequence text) {
        Metering.allocate((long) Sizes.BOXED_ELEMENT + delimiterLength + (text == null ? 0 : text.length()));
        joiner.add(text);
        parts++;
        return this;
    }

    public ContractJoiner setEmptyValue(CharSequence text) {
        Metering.allocate(text.length());
        joiner.setEmptyValue(text);
        return this;
    }

    public int length() {
        return joiner.length();
    }

    @Override
    public String toString() {
        Metering.allocate(joiner.length() + (long) Sizes.ELEMENT * parts);
        return joiner.toString();
    }
}
