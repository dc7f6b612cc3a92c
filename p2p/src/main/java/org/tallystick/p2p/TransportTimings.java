package org.tallystick.p2p;

import java.time.Duration;
import org.tallystick.support.Experimental;

/**
 * The timeouts of a transport. All must be positive.
 *
 * @param connect the TCP connect timeout
 * @param handshake the time allowed for opening a channel, after connecting or after the last channel closed
 * @param keepAlive the interval between pings to a peer
 * @param silence the idle time before a peer is disconnected
 * @param writeStall how long a peer may leave its socket full, or withhold needed credit, before it is disconnected
 * @param firstRetry the initial dialling backoff; doubles with each failure, less up to 50% jitter
 * @param lastRetry the maximum dialling backoff
 * @param refusedRetry the delay after a persistent rejection, such as a ban
 * @param request the timeout for a requested gossip item, after which the next announcer is tried
 * @param announce the maximum batching delay for announcements and pushed items
 * @param ban the duration of a ban
 */
@Experimental
public record TransportTimings(
        Duration connect,
        Duration handshake,
        Duration keepAlive,
        Duration silence,
        Duration writeStall,
        Duration firstRetry,
        Duration lastRetry,
        Duration refusedRetry,
        Duration request,
        Duration announce,
        Duration ban) {

    /** Defaults with which nodes reconnect within seconds. */
    public static final TransportTimings DEFAULT = new TransportTimings(
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ofSeconds(15),
            Duration.ofSeconds(10),
            Duration.ofMillis(50),
            Duration.ofSeconds(2),
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofMillis(2),
            Duration.ofSeconds(60));

    /** Validates each duration. */
    public TransportTimings {
        positive("connect", connect);
        positive("handshake", handshake);
        positive("keepAlive", keepAlive);
        positive("silence", silence);
        positive("writeStall", writeStall);
        positive("firstRetry", firstRetry);
        positive("lastRetry", lastRetry);
        positive("refusedRetry", refusedRetry);
        positive("request", request);
        positive("announce", announce);
        positive("ban", ban);
        if (silence.compareTo(keepAlive) <= 0) {
            throw new IllegalArgumentException(
                    "silence is " + silence + ", must be longer than keepAlive, which is " + keepAlive);
        }
    }

    /** Returns a copy with other connect and handshake timeouts. */
    public TransportTimings withHandshake(Duration connectTimeout, Duration handshakeTimeout) {
        return new TransportTimings(
                connectTimeout,
                handshakeTimeout,
                keepAlive,
                silence,
                writeStall,
                firstRetry,
                lastRetry,
                refusedRetry,
                request,
                announce,
                ban);
    }

    /** Returns a copy with other keep-alive times. */
    public TransportTimings withKeepAlive(Duration pingInterval, Duration disconnectAfter) {
        return new TransportTimings(
                connect,
                handshake,
                pingInterval,
                disconnectAfter,
                writeStall,
                firstRetry,
                lastRetry,
                refusedRetry,
                request,
                announce,
                ban);
    }

    /** Returns a copy with another write stall timeout. */
    public TransportTimings withWriteStall(Duration timeout) {
        return new TransportTimings(
                connect,
                handshake,
                keepAlive,
                silence,
                timeout,
                firstRetry,
                lastRetry,
                refusedRetry,
                request,
                announce,
                ban);
    }

    /** Returns a copy with another dialling backoff. */
    public TransportTimings withRetry(Duration first, Duration last, Duration afterRejection) {
        return new TransportTimings(
                connect,
                handshake,
                keepAlive,
                silence,
                writeStall,
                first,
                last,
                afterRejection,
                request,
                announce,
                ban);
    }

    /** Returns a copy with other gossip timings. */
    public TransportTimings withGossip(Duration requestTimeout, Duration announceDelay) {
        return new TransportTimings(
                connect,
                handshake,
                keepAlive,
                silence,
                writeStall,
                firstRetry,
                lastRetry,
                refusedRetry,
                requestTimeout,
                announceDelay,
                ban);
    }

    /** Returns a copy with another ban duration. */
    public TransportTimings withBan(Duration length) {
        return new TransportTimings(
                connect,
                handshake,
                keepAlive,
                silence,
                writeStall,
                firstRetry,
                lastRetry,
                refusedRetry,
                request,
                announce,
                length);
    }

    private static void positive(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + " is " + value + ", must be positive");
        }
    }
}
