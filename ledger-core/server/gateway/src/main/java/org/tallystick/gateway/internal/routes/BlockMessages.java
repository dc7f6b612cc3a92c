package org.tallystick.gateway.internal.routes;

import java.util.List;
import java.util.Optional;
import org.tallystick.gateway.internal.response.Documents.BlockLine;
import org.tallystick.gateway.internal.response.Documents.RowDocument;
import org.tallystick.gateway.internal.response.ResponseJson;
import org.tallystick.model.Hash;

/**
 * The messages that one block adds to one kind of stream.
 *
 * @param messages by index; a state entry that no schema describes is empty but keeps its index, so that indexes match on all
 *     nodes
 * @param bytesRead the approximate size of the transactions read to build the messages
 */
record BlockMessages(Hash parent, Hash hash, List<Optional<StreamMessage>> messages, long bytesRead) {
    // Estimated object overhead, excluding the text.
    private static final long OVERHEAD_BYTES_PER_BLOCK = 200;
    private static final long OVERHEAD_BYTES_PER_MESSAGE = 100;

    /** The JSON of a message, and the names by which clients filter. A block has empty names. */
    record StreamMessage(String contract, String name, List<String> subjects, String json) {
        private static final List<String> EMPTY_SUBJECT = List.of("");

        static StreamMessage of(RowDocument row) {
            return new StreamMessage(row.contract(), row.name(), EMPTY_SUBJECT, ResponseJson.text(row));
        }

        static StreamMessage of(BlockLine block) {
            return new StreamMessage("", "", EMPTY_SUBJECT, ResponseJson.text(block));
        }
    }

    /** Returns the approximate memory usage. */
    long estimatedBytes() {
        long text = messages.stream()
                .flatMap(Optional::stream)
                .mapToLong(message -> message.json().length()
                        + message.subjects().stream().mapToInt(String::length).sum())
                .sum();
        return OVERHEAD_BYTES_PER_BLOCK + OVERHEAD_BYTES_PER_MESSAGE * messages.size() + text;
    }
}
