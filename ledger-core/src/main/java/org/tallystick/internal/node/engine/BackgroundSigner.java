package org.tallystick.internal.node.engine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.support.ThrottledLogger;

/**
 * Performs {@link Effect.Sign}. Unlike a {@link RetryingSigner}, it never stops the node: a peer can cause such a signature.
 *
 * @param keys the node's voting keys
 * @param thread may block while an HSM signs
 */
public record BackgroundSigner(List<Signer> keys, Executor thread) {
    private static final ThrottledLogger LOG = ThrottledLogger.of(BackgroundSigner.class);

    void sign(Effect.Sign sign, Consumer<EngineEvent> engine) {
        Signer signer = keys.stream()
                .filter(key -> key.publicKey().equals(sign.key()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("this node has no voting key " + sign.key()));
        thread.execute(() -> engine.accept(new EngineEvent.Signed(sign.request(), trySign(signer, sign.message()))));
    }

    private static Optional<Bytes> trySign(Signer signer, Bytes message) {
        try {
            return Optional.of(signer.sign(message.toArray()));
        } catch (RuntimeException e) {
            LOG.warn("the voting key {} cannot sign a response to a peer: {}", signer.publicKey(), e.toString());
            return Optional.empty();
        }
    }
}
