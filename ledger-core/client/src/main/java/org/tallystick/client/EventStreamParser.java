package org.tallystick.client;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.ChainCursor;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;

/** Parses the server-sent events of one response with encoded receipts. Not thread-safe. */
final class EventStreamParser {
    private static final int MAX_LINE_BYTES = 2 * ReceiptCodec.MAX_BYTES + 64;
    private static final Pattern ID = Pattern.compile("id: ([0-9]{1,18})\\.([0-9]{1,9})\\.([0-9a-f]{64})");
    private static final String DATA = "data: ";

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Handler handler;
    private Optional<ChainCursor> messageId = Optional.empty();

    /** Receives the contents of a stream, in order. */
    interface Handler {
        /** @param at the start of a block that has a message, or the end of a block as a progress marker */
        void onPosition(ChainCursor at) throws AttemptFailure;

        /** @param first the position of the receipt's first event */
        void onReceipt(ChainCursor first, Receipt receipt, int encodedBytes) throws AttemptFailure;
    }

    EventStreamParser(Handler handler) {
        this.handler = handler;
    }

    /** Returns the parameter {@code from}. Index 1 is the start of a block, and lets the gateway compare that block's own hash. */
    static String textOf(ChainCursor from) {
        return from.hash()
                .map(hash -> from.nextHeight() + (from.index() == ChainCursor.END_OF_BLOCK ? ".0." : ".1.") + hash)
                .orElse(Long.toString(from.height()));
    }

    void read(ByteBuffer buffer) throws AttemptFailure {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        int start = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] == '\n') {
                append(bytes, start, end);
                onLine(line.toString(StandardCharsets.ISO_8859_1));
                line.reset();
                start = end + 1;
            }
        }
        append(bytes, start, bytes.length);
    }

    private void append(byte[] bytes, int start, int end) throws AttemptFailure {
        if (end - start > MAX_LINE_BYTES - line.size()) {
            throw AttemptFailure.invalid("a line of the stream exceeds " + MAX_LINE_BYTES + " bytes");
        }
        line.write(bytes, start, end - start);
    }

    /** An error event has no id and is skipped: the stream ends after it, and the next request gets the same error. */
    private void onLine(String text) throws AttemptFailure {
        Matcher id = ID.matcher(text);
        if (id.matches()) {
            onId(Long.parseLong(id.group(1)), Integer.parseInt(id.group(2)), Hash.fromHex(id.group(3)));
        } else if (text.startsWith(DATA) && messageId.isPresent()) {
            onData(text, messageId.get());
        } else if (text.isEmpty()) {
            messageId = Optional.empty();
        }
    }

    /** Index 0 marks the end of the previous block, and carries that block's hash. */
    private void onId(long height, int index, Hash block) throws AttemptFailure {
        if (index == 0 && height > 0) {
            handler.onPosition(ChainCursor.after(height - 1, block));
        } else {
            messageId = Optional.of(new ChainCursor(height, 0, Optional.of(block)));
            handler.onPosition(messageId.get());
        }
    }

    private void onData(String text, ChainCursor block) throws AttemptFailure {
        Receipt receipt;
        int firstEvent;
        try {
            int space = text.indexOf(' ', DATA.length());
            firstEvent = Integer.parseInt(text.substring(DATA.length(), Math.max(space, DATA.length())));
            receipt = ReceiptCodec.decode(Bytes.fromHex(text.substring(space + 1)));
        } catch (MalformedException | IllegalArgumentException e) {
            throw AttemptFailure.invalid("a message of the stream cannot be read: " + e.getMessage());
        }
        if (receipt.height() != block.height()
                || firstEvent < 0
                || firstEvent >= ChainCursor.END_OF_BLOCK - Receipt.MAX_EVENTS) {
            throw AttemptFailure.invalid("a message of the stream does not match its id");
        }
        handler.onReceipt(new ChainCursor(block.height(), firstEvent, block.hash()), receipt, text.length() / 2);
    }
}
