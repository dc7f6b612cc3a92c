package org.tallystick.internal.limiter.text;

import java.util.Objects;
import org.tallystick.internal.limiter.text.RegexParser.Regex;

/** Takes the place of {@link java.util.regex.MatchResult}. Not thread-safe. */
public class ContractMatchResult {
    final Regex regex;
    CharSequence text;

    /** The bounds of the groups; null without a match. */
    int[] slots;

    ContractMatchResult(Regex regex, CharSequence text, int[] slots) {
        this.regex = regex;
        this.text = text;
        this.slots = slots;
    }

    public int groupCount() {
        return regex.groups();
    }

    public int start() {
        return start(0);
    }

    public int start(int group) {
        int slot = slotOf(group);
        return slots[slot];
    }

    public int end() {
        return end(0);
    }

    public int end(int group) {
        int slot = slotOf(group);
        return slots[slot + 1];
    }

    public String group() {
        return group(0);
    }

    public String group(int group) {
        return start(group) < 0 ? null : Strings.part(text, start(group), end(group));
    }

    private int slotOf(int group) {
        requireMatch();
        if (regex.unreliable().get(Objects.checkIndex(group, regex.groups() + 1))) {
            throw Metering.unsupported("reads group " + group + ", in which Java may keep the text of a failed attempt;"
                    + " capture outside lookarounds, atomic groups and nested repetitions");
        }
        return RegexProgram.SLOTS_PER_GROUP * group;
    }

    final void requireMatch() {
        if (slots == null) {
            throw new IllegalStateException("there is no match; call matches() or find() first, and test its result");
        }
    }
}
