package org.tallystick.client;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.FinalityVerifier;

/**
 * Verifies a block's certificate once, however many receipts it proves. A light client checks that the validators are those
 * which the header names, so the block's hash identifies them too. Thread-safe.
 */
record CachingFinalityVerifier(FinalityVerifier verifier, Cache cache) implements FinalityVerifier {
    private static final int MAX_CERTIFICATES = 64;

    private record CertifiedBlock(Hash block, Bytes certificate) {}

    /** The latest valid certificates. */
    static final class Cache {
        private final Set<CertifiedBlock> valid = new LinkedHashSet<>(); // guarded by this
    }

    /** Holds the lock while it verifies, since the responses for one block arrive together. */
    @Override
    public boolean isFinal(
            Hash chainId,
            ValidatorSet validators,
            BlockHeader header,
            Hash hash,
            Bytes certificate,
            SignatureVerifier signatures) {
        CertifiedBlock block = new CertifiedBlock(hash, certificate);
        synchronized (cache) {
            if (cache.valid.contains(block)) {
                return true;
            } else if (!verifier.isFinal(chainId, validators, header, hash, certificate, signatures)) {
                return false;
            }
            cache.valid.add(block);
            if (cache.valid.size() > MAX_CERTIFICATES) {
                cache.valid.remove(cache.valid.iterator().next());
            }
            return true;
        }
    }

    @Override
    public boolean supportsLightClients() {
        return verifier.supportsLightClients();
    }

    @Override
    public List<Integer> signers(Hash chainId, ValidatorSet validators, Bytes certificate) {
        return verifier.signers(chainId, validators, certificate);
    }
}
