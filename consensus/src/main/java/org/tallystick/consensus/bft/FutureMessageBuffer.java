package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineEvent;

/**
 * A buffer for next-epoch messages from nodes that are slightly ahead, bounded per sender and in total bytes. On overflow the
 * largest sender's newest message is dropped, which is equivalent to message loss.
 */
final class FutureMessageBuffer {
    private static final int MAX_SENDERS = 64;
    private static final int MAX_MESSAGES_PER_SENDER = 8;
    private static final long MAX_BYTES = 4L << 20;

    private final Map<NodeId, List<EngineEvent.Received>> bySender = new LinkedHashMap<>();
    private long bytes;

    /** Buffers a message. Validators of the current epoch are exempt from the sender limit. */
    void add(EngineEvent.Received message, boolean isFromValidator) {
        List<EngineEvent.Received> kept = bySender.get(message.from());
        boolean full = kept == null
                ? !isFromValidator && bySender.size() >= MAX_SENDERS
                : kept.size() >= MAX_MESSAGES_PER_SENDER;
        if (full) {
            return;
        }
        bytes += message.message().size();
        bySender.computeIfAbsent(message.from(), sender -> new ArrayList<>()).add(message);
        while (bytes > MAX_BYTES) {
            List<EngineEvent.Received> largest =
                    Collections.max(bySender.values(), Comparator.comparingLong(FutureMessageBuffer::bytesOf));
            bytes -= largest.remove(largest.size() - 1).message().size();
        }
    }

    private static long bytesOf(List<EngineEvent.Received> messages) {
        return messages.stream().mapToLong(kept -> kept.message().size()).sum();
    }

    /** Returns an epoch's messages by sender in arrival order, and discards all others. */
    List<EngineEvent.Received> take(long epoch) {
        List<EngineEvent.Received> taken = new ArrayList<>();
        bySender.values()
                .forEach(messages -> messages.stream()
                        .filter(message -> BftMessageCodec.epochOf(message.message()) == epoch)
                        .forEach(taken::add));
        bySender.clear();
        bytes = 0;
        return taken;
    }
}
