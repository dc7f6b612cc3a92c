package org.tallystick.anchor.witness;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TSPException;
import org.bouncycastle.tsp.TimeStampRequest;
import org.bouncycastle.tsp.TimeStampRequestGenerator;
import org.bouncycastle.tsp.TimeStampResponse;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * A witness backed by an RFC 3161 time-stamp authority. Stateless, because requests are safe to repeat. A response is accepted
 * only if it matches the request, passes verification, and is close to the current time.
 */
final class StampWitness implements Witness {
    /** How far the authority's clock may differ from the node's. */
    static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    private static final int NONCE_BITS = 64;

    private final String name;
    private final Endpoint authority;
    private final StampVerifier verifier;
    private final InstantSource clock;

    StampWitness(String name, Endpoint authority, AuthorityCertificates trusted, InstantSource clock) {
        this.name = name;
        this.authority = authority;
        this.verifier = new StampVerifier(trusted);
        this.clock = clock;
    }

    @Override
    public String kind() {
        return WitnessTrust.RFC_3161;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Progress advance(Hash digest, Bytes state) throws IOException {
        TimeStampRequest request = requestFor(digest);
        Instant requestedAt = clock.instant();
        byte[] encodedResponse = authority.post(request.getEncoded());
        Instant respondedAt = clock.instant();
        Bytes token;
        try {
            token = tokenIn(encodedResponse, request);
        } catch (TSPException | IOException | RuntimeException e) {
            return new Progress.Failed("the authority returned no time stamp for the request: "
                    + SafeText.line(String.valueOf(e.getMessage()), 200));
        }
        WitnessTrust.Finding finding = verifier.check(token, digest);
        if (!(finding instanceof WitnessTrust.Confirmed stamp)) {
            return new Progress.Failed(finding.describe());
        }
        if (stamp.time().isBefore(requestedAt.minus(MAX_CLOCK_SKEW))
                || stamp.time().isAfter(respondedAt.plus(MAX_CLOCK_SKEW))) {
            return new Progress.Failed(
                    "the authority says that it is " + stamp.time() + ", but this node's clock says " + respondedAt);
        }
        Bytes complete = verifier.withChain(token);
        return complete.size() > StampVerifier.MAX_TOKEN_BYTES
                ? new Progress.Failed(
                        "with its certificates the stamp has more than " + StampVerifier.MAX_TOKEN_BYTES + " bytes")
                : new Progress.Stamped(stamp.time(), stamp.validUntil(), complete);
    }

    /** A request with a fresh nonce that asks for the authority's certificates. */
    static TimeStampRequest requestFor(Hash digest) {
        TimeStampRequestGenerator generator = new TimeStampRequestGenerator();
        generator.setCertReq(true);
        return generator.generate(
                TSPAlgorithms.SHA256, digest.toArray(), new BigInteger(NONCE_BITS, JdkProvider.random()));
    }

    private static Bytes tokenIn(byte[] encodedResponse, TimeStampRequest request) throws TSPException, IOException {
        TimeStampResponse response = new TimeStampResponse(encodedResponse);
        if (response.getTimeStampToken() == null) {
            String statusText = response.getStatusString() == null ? "" : ", " + response.getStatusString();
            throw new TSPException("status " + response.getStatus() + statusText);
        }
        response.validate(request); // status, digest and nonce, but not the signature
        return Bytes.wrap(response.getTimeStampToken().getEncoded());
    }
}
