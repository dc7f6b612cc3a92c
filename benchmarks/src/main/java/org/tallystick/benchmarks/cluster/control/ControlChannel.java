package org.tallystick.benchmarks.cluster.control;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * One end of the connection between the load generator and a node.
 *
 * @param in read by one thread
 * @param out written by one thread at a time
 */
public record ControlChannel(InputStream in, OutputStream out) implements Closeable {
    /** Provides the load generator's end. */
    @FunctionalInterface
    public interface Connector {
        /**
         * Blocks until the node has connected.
         *
         * @throws IOException if the node exits first
         */
        ControlChannel connect() throws IOException;
    }

    @Override
    public void close() throws IOException {
        try (in) {
            out.close();
        }
    }
}
