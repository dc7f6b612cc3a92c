package org.tallystick.benchmarks.cluster.node;

import java.util.List;
import org.tallystick.crypto.SignatureProvider;

/**
 * How the node processes are started.
 *
 * @param crypto the signature provider
 * @param jvmFlags additional JVM flags; one that starts with a node's name and a colon, as in {@code node2:-Xlog:gc}, is for that
 *     node only
 */
public record NodeOptions(SignatureProvider crypto, List<String> jvmFlags) {
    /** Copies the list. */
    public NodeOptions {
        jvmFlags = List.copyOf(jvmFlags);
    }

    /** Rejects a flag that none of so many nodes would get. */
    public void requireFor(int nodes) {
        for (String flag : jvmFlags) {
            boolean isUsed = false;
            for (int node = 0; node < nodes; node++) {
                isUsed |= flag.startsWith("-") || flag.startsWith(prefix(node) + "-");
            }
            if (!isUsed) {
                throw new IllegalArgumentException(
                        "--jvm-flag takes a flag such as -Xlog:gc, or node1:-Xlog:gc for one of" + " node1 to node"
                                + nodes + ", not " + flag);
            }
        }
    }

    /** Returns the flags for a node, whose index counts from 0. */
    List<String> flagsOf(int node) {
        return jvmFlags.stream()
                .map(flag -> flag.startsWith(prefix(node))
                        ? flag.substring(prefix(node).length())
                        : flag)
                .filter(flag -> flag.startsWith("-"))
                .toList();
    }

    private static String prefix(int node) {
        return "node" + (node + 1) + ":";
    }
}
