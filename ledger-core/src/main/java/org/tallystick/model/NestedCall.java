package org.tallystick.model;

import java.util.Objects;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.support.Experimental;

/**
 * A call that one contract made to another, as a {@link Receipt} lists it. Its arguments and its result are not recorded.
 *
 * @param caller the contract that made the call
 * @param contract the callee
 * @param name the call's type, 1 to {@link #MAX_NAME} printable ASCII characters
 * @param depth 1 if no contract had called the caller, and else one more than the depth of that call; at most {@link #MAX_DEPTH}
 * @param firstEvent the number of the receipt's events that were emitted before the call began
 * @param eventCount the number of events that the callee and its own callees emitted
 */
@Experimental
public record NestedCall(
        ContractId caller, ContractId contract, String name, int depth, int firstEvent, int eventCount) {
    /** Maximum length of a call's name. */
    public static final int MAX_NAME = 64;

    /** The depth of the last call of the longest chain. */
    public static final int MAX_DEPTH = Outcome.MAX_PATH - 2;

    public NestedCall {
        Objects.requireNonNull(caller, "caller");
        Objects.requireNonNull(contract, "contract");
        TextBounds.requireAscii(name, MAX_NAME, "a call's name");
        if (depth < 1 || depth > MAX_DEPTH || firstEvent < 0 || eventCount < 0) {
            throw new IllegalArgumentException("a nested call's numbers are out of bounds");
        }
    }
}
