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
 * Messages of the coming epoch, from nodes that are in it a moment earlier: a few of each, and few bytes in all. When those are
 * used up, the sender with the most loses its newest message, which is no worse than a lost one.
 */
final class EarlyMessages {
    private static final int SENDERS = 64;
    private static final int MESSAGES = 8;
    private static final long BYTES = 4L << 20;

    private final Map<NodeId, List<EngineEvent.Received>> bySender = new LinkedHashMap<>();
    private long bytes;

    /** A validator of the present epoch has a place, however many other senders there are. */
    void add(EngineEvent.Received message, boolean isFromValidator) {
        List<EngineEvent.Received> kept = bySender.get(message.from());
        boolean full = kept == null ? !isFromValidator && bySender.size() >= SENDERS : kept.size() >= MESSAGES;
        if (full) {
            return;
        }
        bytes += message.message().size();
        bySender.computeIfAbsent(message.from(), sender -> new ArrayList<>()).add(message);
        while (bytes > BYTES) {
            List<EngineEvent.Received> most =
                    Collections.max(bySender.values(), Comparator.comparingLong(EarlyMessages::bytesOf));
            bytes -= most.remove(most.size() - 1).message().size();
        }
    }

    private static long bytesOf(List<EngineEvent.Received> messages) {
        return messages.stream().mapToLong(kept -> kept.message().size()).sum();
    }

    /** Those of an epoch, by sender in the order of coming; all others are forgotten. */
    List<EngineEvent.Received> take(long epoch) {
        List<EngineEvent.Received> taken = new ArrayList<>();
        bySender.values()
                .forEach(messages -> messages.stream()
                        .filter(message -> MessageCodec.epochOf(message.message()) == epoch)
                        .forEach(taken::add));
        bySender.clear();
        bytes = 0;
        return taken;
    }
}
