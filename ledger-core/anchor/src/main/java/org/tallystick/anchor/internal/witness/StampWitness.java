package org.tallystick.anchor.internal.witness;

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
import org.tallystick.anchor.Witness;
import org.tallystick.anchor.WitnessTrust;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * An RFC 3161 authority as a witness. It keeps no state: asking twice does no harm. An answer counts only if it is for this
 * request, would convince a verifier, and names about the present time.
 */
public final class StampWitness implements Witness {
    /** How far the authority's clock may differ from the node's. */
    static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofMinutes(5);

    private static final int NONCE_BITS = 64;

    private final String name;
    private final Endpoint authority;
    private final StampVerifier verifier;
    private final InstantSource clock;

    public StampWitness(String name, Endpoint authority, AuthorityCertificates trusted, InstantSource clock) {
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
        Instant asked = clock.instant();
        byte[] answer = authority.post(request.getEncoded());
        Instant answered = clock.instant();
        Bytes token;
        try {
            token = tokenIn(answer, request);
        } catch (TSPException | IOException | RuntimeException e) {
            return new Progress.Failed("the authority gave no stamp for the request: "
                    + SafeText.line(String.valueOf(e.getMessage()), 200));
        }
        WitnessTrust.Finding finding = verifier.check(token, digest);
        if (!(finding instanceof WitnessTrust.Confirmed stamp)) {
            return new Progress.Failed(finding.describe());
        }
        if (stamp.time().isBefore(asked.minus(MAX_CLOCK_DIFFERENCE))
                || stamp.time().isAfter(answered.plus(MAX_CLOCK_DIFFERENCE))) {
            return new Progress.Failed(
                    "the authority says that it is " + stamp.time() + ", but this node's clock says " + answered);
        }
        Bytes complete = verifier.withChain(token);
        return complete.size() > StampVerifier.MAX_TOKEN_BYTES
                ? new Progress.Failed(
                        "with its certificates the stamp has more than " + StampVerifier.MAX_TOKEN_BYTES + " bytes")
                : new Progress.Fixed(stamp.time(), stamp.validUntil(), complete);
    }

    /** A request with a fresh nonce that asks for the authority's certificates. */
    static TimeStampRequest requestFor(Hash digest) {
        TimeStampRequestGenerator generator = new TimeStampRequestGenerator();
        generator.setCertReq(true);
        return generator.generate(
                TSPAlgorithms.SHA256, digest.toArray(), new BigInteger(NONCE_BITS, JdkProvider.random()));
    }

    private static Bytes tokenIn(byte[] answer, TimeStampRequest request) throws TSPException, IOException {
        TimeStampResponse response = new TimeStampResponse(answer);
        if (response.getTimeStampToken() == null) {
            String words = response.getStatusString() == null ? "" : ", " + response.getStatusString();
            throw new TSPException("status " + response.getStatus() + words);
        }
        response.validate(request); // status, digest and nonce, but not the signature
        return Bytes.wrap(response.getTimeStampToken().getEncoded());
    }
}
