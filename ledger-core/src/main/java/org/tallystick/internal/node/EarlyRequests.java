package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;

/**
 * Keeps the requests about attachments that reach a node after it has connected, and before its attachments are open. If they were
 * dropped, a holder that offers an attachment would wait a minute for its answer. Safe for use by several threads.
 */
final class EarlyRequests {
    static final int MAX_KEPT = 256;

    /** A request has no content of an attachment. */
    static final int MAX_BYTES = 4_096;

    private record EarlyRequest(NodeId from, Bytes payload) {}

    private final List<EarlyRequest> kept = new ArrayList<>(); // guarded by this
    private BiConsumer<NodeId, byte[]> receiver; // guarded by this; null until it is open

    /** Hands a message on, or keeps it. What exceeds the bounds is dropped, as a lost message. */
    void received(NodeId from, byte[] payload) {
        BiConsumer<NodeId, byte[]> open;
        synchronized (this) {
            open = receiver;
            if (open == null && kept.size() < MAX_KEPT && payload.length <= MAX_BYTES) {
                kept.add(new EarlyRequest(from, Bytes.copyOf(payload)));
            }
        }
        if (open != null) {
            open.accept(from, payload);
        }
    }

    /** Hands on what is kept, and all later messages. */
    void open(BiConsumer<NodeId, byte[]> opened) {
        List<EarlyRequest> early;
        synchronized (this) {
            receiver = opened;
            early = List.copyOf(kept);
            kept.clear();
        }
        early.forEach(request -> opened.accept(request.from(), request.payload().toArray()));
    }
}
