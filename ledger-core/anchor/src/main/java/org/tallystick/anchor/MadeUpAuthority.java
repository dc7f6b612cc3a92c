package org.tallystick.anchor;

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
import org.tallystick.anchor.internal.witness.LoopbackServer;
import org.tallystick.anchor.internal.witness.StampIssuer;
import org.tallystick.anchor.internal.witness.StampWitness;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * An RFC 3161 authority for demonstrations and tests, which can be told to fail and to lie. <b>Its stamps prove nothing</b>:
 * the seed gives its keys. Safe for several threads.
 *
 * <p>The same name and seed give the same root certificate, which does not end. The certificate that signs is replaced when
 * half its life has passed, so a fresh stamp is good for between half a life and a whole one.
 */
public final class MadeUpAuthority implements AutoCloseable {
    /** A TimeStampResp with the status "rejection". */
    private static final Bytes REJECTION = Bytes.fromHex("30053003020102");

    private final String name;
    private final StampIssuer issuer;
    private final StampIssuer impostor;
    private final InstantSource clock;
    private Behaviour behaviour = Behaviour.HONEST;
    private LoopbackServer server; // null unless it serves

    /** How the authority answers requests. */
    public enum Behaviour {
        HONEST,
        /** Does not answer. */
        AWAY,
        /** Holds each request until the behaviour changes. */
        SLOW,
        /** Answers with a rejection. */
        REFUSING,
        /** Stamps other data. */
        WRONG_DIGEST,
        /** Answers with another nonce, as a replayed answer would. */
        WRONG_NONCE,
        /** Dates its stamps a year back. */
        WRONG_TIME,
        /** Signs under another root of the same name. */
        WRONG_KEY,
        /** Sends a stamp with a damaged signature. */
        WRONG_SIGNATURE
    }

    /**
     * Makes an honest authority.
     *
     * @param name the name in its certificates, of at most 59 characters
     * @param clock gives the time of its stamps, which it cuts to whole seconds
     * @param certificateLife at least two seconds
     */
    public MadeUpAuthority(String name, String seed, InstantSource clock, Duration certificateLife) {
        this.name = name;
        this.issuer = new StampIssuer(name, seed, certificateLife);
        this.impostor = new StampIssuer(name, seed + "/impostor", certificateLife);
        this.clock = clock;
    }

    /** The root certificate, for a verifier's settings. */
    public String rootPem() {
        return issuer.rootPem();
    }

    /** Trust in this authority alone. */
    public WitnessTrust trust() {
        return WitnessTrust.NONE.withAuthorities(rootPem());
    }

    /** The ordinary witness for an authority, connected to this one without a socket. It has the authority's name. */
    public Witness witness() {
        return new StampWitness(name, this::answer, trust().authorities(), clock);
    }

    /** An honest token for a digest at the present time, whatever the behaviour is. */
    public Bytes stamp(Hash digest) {
        return issuer.token(digest, clock.instant());
    }

    /** Changes how requests are answered, also those that are being held. */
    public synchronized void behave(Behaviour next) {
        behaviour = next;
        notifyAll();
    }

    /**
     * Answers over HTTP on a free port of the loopback address, until it is closed. Needs the JDK's module
     * {@code jdk.httpserver}.
     *
     * @return the address, which is the same for every call
     */
    public synchronized URI serve() throws IOException {
        if (server == null) {
            server = LoopbackServer.start("application/timestamp-reply", this::answer);
        }
        return server.address();
    }

    /** Stops serving, and is away from then on. */
    @Override
    public void close() {
        LoopbackServer running;
        synchronized (this) {
            behave(Behaviour.AWAY);
            running = server;
            server = null;
        }
        if (running != null) {
            running.close();
        }
    }

    private byte[] answer(byte[] encoded) throws IOException {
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

    private static byte[] withLastBitFlipped(byte[] answer) {
        answer[answer.length - 1] ^= 1;
        return answer;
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
