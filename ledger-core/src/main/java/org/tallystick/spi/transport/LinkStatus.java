package org.tallystick.spi.transport;

import java.time.Duration;

/**
 * The load on the connection to one peer. Bulk data is everything that votes overtake: blocks, gossip items, sync responses
 * and attachments.
 *
 * @param sendCapacity the bytes of transactions and blocks that can be queued now without a noticeable delay; zero or
 *     negative if the connection is congested
 * @param bulkBytesReceived the bytes of bulk data received since connecting, including those of incomplete messages
 * @param isReceiving whether a message has arrived in part
 */
public record LinkStatus(long sendCapacity, long bulkBytesReceived, boolean isReceiving) {
    /** The status of a peer that is not connected, or of any peer if the transport does not measure its connections. */
    public static final LinkStatus UNKNOWN = new LinkStatus(Integer.MAX_VALUE, 0, false);

    private static final long MIN_BYTES_PER_SECOND = 2_000;

    /** Returns whether so many bytes in a period, at least 2,000 per second, are a transfer that should not time out. */
    public static boolean isProgress(long bytes, Duration period) {
        return bytes > 0 && bytes >= MIN_BYTES_PER_SECOND * period.toMillis() / 1_000;
    }
}
