package org.tallystick.benchmarks.cluster.node;

/** A cluster operation failed. The message is intended for the user. */
public final class ClusterException extends Exception {
    private static final long serialVersionUID = 1L;

    public ClusterException(String message) {
        super(message);
    }

    public ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}
