package org.tallystick.model;

import java.util.Objects;

/**
 * A node's network identity: its transport key, authenticated by TLS. Distinct from validator voting keys and account keys.
 *
 * @param key the node's transport key
 */
public record NodeId(PublicKey key) implements Comparable<NodeId> {
    public NodeId {
        Objects.requireNonNull(key, "key");
    }

    /** The first eight digits of the key, for logs. */
    public String shortHex() {
        return key.encoded().toHex().substring(0, 8);
    }

    @Override
    public int compareTo(NodeId other) {
        return key.compareTo(other.key);
    }

    @Override
    public String toString() {
        return key.toString();
    }

    // Hand-written, because the generated version uses method handles, which are slow before JVM warm-up.
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId that && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }
}
