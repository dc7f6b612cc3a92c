package org.tallystick.consensus.toolkit;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ViewId;
import org.tallystick.support.Experimental;

/**
 * The signatures of any number of validators on one statement. A set with enough of them is a certificate. Immutable.
 *
 * @param statement what they signed
 * @param signatures by validator index
 */
@Experimental
public record VoteSet(VoteStatement statement, SortedMap<Integer, Bytes> signatures) {

    /** Copies the map. */
    public VoteSet {
        Objects.requireNonNull(statement, "statement");
        signatures = Collections.unmodifiableSortedMap(new TreeMap<>(signatures));
    }

    /** Returns a set without signatures. */
    public static VoteSet empty(VoteStatement statement) {
        return new VoteSet(statement, Collections.emptySortedMap());
    }

    /** Returns a single vote. */
    public static VoteSet of(VoteStatement statement, int signer, Bytes signature) {
        return new VoteSet(statement, new TreeMap<>(Map.of(signer, signature)));
    }

    /** Returns the number of signers. */
    public int size() {
        return signatures.size();
    }

    /** Returns the indexes of the signers, in ascending order. */
    public Set<Integer> signers() {
        return signatures.keySet();
    }

    /** Returns the statement's view. */
    public ViewId view() {
        return statement.view();
    }
}
