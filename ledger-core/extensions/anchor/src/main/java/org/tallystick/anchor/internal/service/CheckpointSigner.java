package org.tallystick.anchor.internal.service;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.anchor.internal.MlDsaCosignature;
import org.tallystick.anchor.internal.NoteAlgorithm;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Hash;

/**
 * Signs checkpoints with Ed25519, and also with ML-DSA-44 if a seed is configured. Both keys are named after the ledger's
 * origin.
 *
 * <p>The Ed25519 key also signs transactions. This is safe: every {@link org.tallystick.crypto.SigningDomain} message has a
 * non-hexadecimal character after {@code tallystick/}, where a checkpoint has the chain id.
 */
public final class CheckpointSigner {
    private final Signer key;
    private final Optional<byte[]> mlDsaSeed;

    public CheckpointSigner(Signer key, Optional<byte[]> mlDsaSeed) {
        this.key = key;
        this.mlDsaSeed = mlDsaSeed;
    }

    /** Returns the keys that verify this signer's notes on the given ledger. */
    public List<VerifierKey> verifierKeys(Hash chainId) {
        String origin = new HistoryHead(chainId, 1, Hash.ZERO).origin();
        List<VerifierKey> keys = new ArrayList<>(List.of(VerifierKey.of(origin, key.publicKey())));
        mlDsaSeed.ifPresent(seed -> keys.add(mlDsaKey(origin, seed)));
        return List.copyOf(keys);
    }

    public SignedNote sign(HistoryHead head, Instant now) {
        SignedNote note = SignedNote.sign(head.text(), head.origin(), key);
        return mlDsaSeed.map(seed -> note.with(cosignature(seed, head, now))).orElse(note);
    }

    private static SignedNote.Line cosignature(byte[] seed, HistoryHead head, Instant now) {
        String origin = head.origin();
        return new SignedNote.Line(
                origin,
                mlDsaKey(origin, seed).id(),
                MlDsaCosignature.sign(seed, origin, now.getEpochSecond(), origin, head.size(), head.root()));
    }

    private static VerifierKey mlDsaKey(String origin, byte[] seed) {
        return new VerifierKey(origin, NoteAlgorithm.ML_DSA_44.material(MlDsaCosignature.publicKey(seed)));
    }
}
