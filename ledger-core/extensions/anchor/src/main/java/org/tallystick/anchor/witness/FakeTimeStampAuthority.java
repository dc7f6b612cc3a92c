package org.tallystick.anchor.witness;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TimeStampRequest;
import org.bouncycastle.tsp.TimeStampRequestGenerator;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * A fake RFC 3161 time-stamp authority with fault injection, for demos and tests. <b>Its time stamps prove nothing</b>: its
 * keys are derived from the seed. Thread-safe.
 *
 * <p>The same name and seed yield the same root certificate, which never expires. The signing certificate is rotated halfway
 * through its lifetime, so a fresh time stamp is valid for between half and all of that lifetime.
 */
public final class FakeTimeStampAuthority implements AutoCloseable {
    /** A TimeStampResp with the status "rejection". */
    private static final Bytes REJECTION = Bytes.fromHex("30053003020102");

    private final String name;
    private final StampIssuer issuer;
    private final StampIssuer impostor;
    private final InstantSource clock;
    private Behaviour behaviour = Behaviour.HONEST;
    private LoopbackServer server; // null unless serving

    /** How the authority responds to requests. */
    @Experimental
    public enum Behaviour {
        HONEST,
        /** Does not respond. */
        AWAY,
        /** Blocks each request until the behaviour changes. */
        SLOW,
        /** Responds with a rejection. */
        REFUSING,
        /** Stamps other data. */
        WRONG_DIGEST,
        /** Responds with a different nonce, like a replayed response. */
        WRONG_NONCE,
        /** Backdates its time stamps by a year. */
        WRONG_TIME,
        /** Signs under a different root with the same name. */
        WRONG_KEY,
        /** Returns a time stamp with a corrupt signature. */
        WRONG_SIGNATURE
    }

    /**
     * Creates an honest authority.
     *
     * @param name the name in its certificates, of at most 59 characters
     * @param clock gives the time of its stamps, which it cuts to whole seconds
     * @param certificateLifetime at least two seconds
     */
    public FakeTimeStampAuthority(String name, String seed, InstantSource clock, Duration certificateLifetime) {
        this.name = name;
        this.issuer = new StampIssuer(name, seed, certificateLifetime);
        this.impostor = new StampIssuer(name, seed + "/impostor", certificateLifetime);
        this.clock = clock;
    }

    /** The root certificate, for a verifier's settings. */
    public String rootPem() {
        return issuer.rootPem();
    }

    /** Returns a trust configuration that contains only this authority. */
    public WitnessTrust trust() {
        return WitnessTrust.NONE.withAuthorities(rootPem());
    }

    /** Returns a regular time-stamp witness that is connected to this authority in-process and named after it. */
    public Witness witness() {
        return new StampWitness(name, this::respond, trust().authorities(), clock);
    }

    /** Returns a valid token for a digest at the current time, regardless of the behaviour. */
    public Bytes stamp(Hash digest) {
        return issuer.token(digest, clock.instant());
    }

    /** Sets the behaviour, including for requests that are being held. */
    @Experimental
    public synchronized void setBehaviour(Behaviour next) {
        behaviour = next;
        notifyAll();
    }

    /**
     * Serves HTTP on a free loopback port until closed. Requires the JDK module {@code jdk.httpserver}.
     *
     * @return the address, which is the same for every call
     */
    public synchronized URI serve() throws IOException {
        if (server == null) {
            server = LoopbackServer.start("application/timestamp-reply", this::respond);
        }
        return server.address();
    }

    /** Stops serving; the authority is unavailable afterwards. */
    @Override
    public void close() {
        LoopbackServer running;
        synchronized (this) {
            setBehaviour(Behaviour.AWAY);
            running = server;
            server = null;
        }
        if (running != null) {
            running.close();
        }
    }

    private byte[] respond(byte[] encoded) throws IOException {
        TimeStampRequest request = new TimeStampRequest(encoded);
        Behaviour chosen = awaitBehaviour();
        Instant now = clock.instant();
        byte[] digest = request.getMessageImprintDigest();
        return switch (chosen) {
            case HONEST -> issuer.grant(request, now).getEncoded();
            case AWAY, SLOW -> throw new IOException(name + " is away");
            case REFUSING -> REJECTION.toArray();
            case WRONG_DIGEST -> grant(Sha256.hash(digest).toArray(), request.getNonce(), now);
            case WRONG_NONCE -> grant(digest, BigInteger.ONE.shiftLeft(64), now);
            case WRONG_TIME ->
                issuer.grant(request, now.minus(Duration.ofDays(365))).getEncoded();
            case WRONG_KEY -> impostor.grant(request, now).getEncoded();
            case WRONG_SIGNATURE ->
                withLastBitFlipped(issuer.grant(request, now).getEncoded());
        };
    }

    private byte[] grant(byte[] digest, BigInteger nonce, Instant time) throws IOException {
        TimeStampRequestGenerator generator = new TimeStampRequestGenerator();
        generator.setCertReq(true);
        return issuer.grant(generator.generate(TSPAlgorithms.SHA256, digest, nonce), time)
                .getEncoded();
    }

    private static byte[] withLastBitFlipped(byte[] response) {
        response[response.length - 1] ^= 1;
        return response;
    }

    private synchronized Behaviour awaitBehaviour() throws InterruptedIOException {
        try {
            while (behaviour == Behaviour.SLOW) {
                wait();
            }
            return behaviour;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + name);
        }
    }
}
