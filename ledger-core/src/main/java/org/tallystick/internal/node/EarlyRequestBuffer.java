package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;

/**
 * Buffers attachment requests that arrive after a node has connected but before its attachment store is open. If they were
 * dropped, a custodian that offers an attachment would wait a minute for the response. Thread-safe.
 */
final class EarlyRequestBuffer {
    static final int MAX_BUFFERED = 256;

    /** Requests carry no attachment content. */
    static final int MAX_BYTES = 4_096;

    private record EarlyRequest(NodeId from, Bytes payload) {}

    private final List<EarlyRequest> buffered = new ArrayList<>(); // guarded by this
    private BiConsumer<NodeId, byte[]> receiver; // guarded by this; null until opened

    /** Forwards or buffers a message. Messages above the limits are dropped, as if lost. */
    void received(NodeId from, byte[] payload) {
        BiConsumer<NodeId, byte[]> open;
        synchronized (this) {
            open = receiver;
            if (open == null && buffered.size() < MAX_BUFFERED && payload.length <= MAX_BYTES) {
                buffered.add(new EarlyRequest(from, Bytes.copyOf(payload)));
            }
        }
        if (open != null) {
            open.accept(from, payload);
        }
    }

    /** Forwards the buffered messages and all later ones. */
    void open(BiConsumer<NodeId, byte[]> opened) {
        List<EarlyRequest> early;
        synchronized (this) {
            receiver = opened;
            early = List.copyOf(buffered);
            buffered.clear();
        }
        early.forEach(request -> opened.accept(request.from(), request.payload().toArray()));
    }
}
