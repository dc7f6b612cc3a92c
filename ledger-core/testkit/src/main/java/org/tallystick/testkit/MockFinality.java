package org.tallystick.testkit;

import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignatureScheme;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.FinalityVerifier;

/** The certificates of a {@link ForeignLedger}: every validator's mock signature over the block hash, in validator order. */
final class MockFinality implements FinalityVerifier {
    static final MockFinality VERIFIER = new MockFinality();

    private static final int SIZE = SignatureScheme.ED25519.signatureSize();

    private MockFinality() {}

    static Bytes certify(ValidatorSet validators, Hash block) {
        CanonicalWriter out = new CanonicalWriter(SIZE * validators.size());
        validators
                .validators()
                .forEach(validator -> out.raw(MockSigner.of(validator.key()).sign(block.toArray())));
        return out.toBytes();
    }

    @Override
    public boolean isFinal(
            Hash chainId,
            ValidatorSet validators,
            BlockHeader header,
            Hash hash,
            Bytes certificate,
            SignatureVerifier signatures) {
        boolean isSigned = certificate.size() == SIZE * validators.size();
        for (int i = 0; isSigned && i < validators.size(); i++) {
            isSigned = signatures.verify(validators.get(i).key(), hash.toArray(), certificate.slice(i * SIZE, SIZE));
        }
        return isSigned;
    }
}
