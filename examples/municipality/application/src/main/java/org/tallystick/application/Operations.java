package org.tallystick.application;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Registry of operation handlers. Handlers run concurrently on the kit's worker threads, and may block. Each method throws
 * {@link IllegalArgumentException} for a duplicate name, and {@link IllegalStateException} once the node has started.
 */
public interface Operations {
    /** Handles an operation. Exceptions other than rejections and ledger errors are logged without their message. */
    @FunctionalInterface
    interface Handler<O, Q extends Request, R> {
        /** Returns the response; null only if its type is {@link Void}. */
        R handle(O operation, Q request) throws IOException;
    }

    /** Handles a write that has no result. */
    @FunctionalInterface
    interface Effect<O> {
        /** As {@link Handler#handle}. */
        void handle(O operation, WriteRequest request) throws IOException;
    }

    /** Registers a read. Its handler has no write access. */
    <R, O extends Operation.Read<R>> void read(Class<O> type, Access access, Handler<O, Request, R> handler);

    /**
     * Registers a long-poll read, which waits without holding a thread. The handler must complete its future within the
     * gateway's timeout, and limit its number of pending futures. The {@link Request} ends when the handler returns.
     */
    <R, O extends Operation.Read<R>> void readLater(
            Class<O> type, Access access, Handler<O, Request, CompletableFuture<R>> handler);

    /** Registers a write. */
    <R, O extends Operation.Write<R>> void write(Class<O> type, Access access, Handler<O, WriteRequest, R> handler);

    /** Registers a write that has no result. */
    default <O extends Operation.Write<Void>> void voidWrite(Class<O> type, Access access, Effect<O> effect) {
        write(type, access, (operation, request) -> {
            effect.handle(operation, request);
            return null;
        });
    }
}
