package org.tallystick.ballot.internal.secret;

import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.model.Bytes;

/** The honest messages of a whole ceremony, from fixed seeds. Trustees are counted from 1; lists are in their order. */
public record FakeTrustees(
        List<TrusteeSecrets> secrets, List<Bytes> certificates, List<Bytes> commitments, List<List<Bytes>> dealt) {
    /** Each variant, from 1 to 9, has other seeds. */
    public static FakeTrustees of(int size, int threshold, int variant) {
        List<TrusteeSecrets> secrets = IntStream.rangeClosed(1, size)
                .mapToObj(trustee -> new TrusteeSecrets(seed(trustee, variant), size, threshold, trustee))
                .toList();
        List<Bytes> certificates =
                secrets.stream().map(TrusteeSecrets::certificate).toList();
        return new FakeTrustees(
                secrets,
                certificates,
                secrets.stream()
                        .map(trustee -> trustee.commitments(certificates))
                        .toList(),
                secrets.stream().map(trustee -> trustee.shares(certificates)).toList());
    }

    static TrusteeSeed seed(int trustee, int variant) {
        return TrusteeSeed.parse("s".repeat(20) + (char) ('a' + trustee) + variant)
                .orElseThrow();
    }

    /** What each dealer has sealed for a trustee. */
    public List<Bytes> sharesFor(int trustee) {
        return dealt.stream().map(shares -> shares.get(trustee - 1)).toList();
    }

    public TrusteeSecrets.KeyShare keyShare(int trustee) {
        return (TrusteeSecrets.KeyShare)
                secrets.get(trustee - 1).receive(certificates, commitments, sharesFor(trustee));
    }
}
