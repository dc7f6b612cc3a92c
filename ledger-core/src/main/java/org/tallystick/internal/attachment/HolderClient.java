package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.failedFuture;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.Deposit;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/** Asks other holders, and remembers which of them are slow. Its futures fail with an {@link IOException}. Thread-safe. */
final class HolderClient {

    private static final Duration ANSWER_TIME = Duration.ofSeconds(5);

    /** The holder copies the whole attachment before it answers an offer. */
    private static final Duration OFFER_TIME = Duration.ofSeconds(60);

    /** What to do about a holder that {@linkplain SlowHolders counts as slow}. */
    enum Patience {
        ASK_ALL,
        /** For work that others wait behind. */
        SKIP_SLOW
    }

    /** The holder has not been asked, so this says nothing about its copy. */
    static final class TooSlow extends IOException {

        private static final long serialVersionUID = 1L;

        TooSlow() {
            super("it has answered too slowly, and is not asked for some seconds");
        }
    }

    private final SealedChannel channel;
    private final HolderRuntime runtime;
    private final SlowHolders slowHolders;

    HolderClient(SealedChannel channel, HolderRuntime runtime) {
        this.channel = channel;
        this.runtime = runtime;
        this.slowHolders = new SlowHolders(runtime::nanoTime);
    }

    CompletableFuture<Bytes> ask(PublicKey holder, PeerRequest request, Patience patience) {
        if (patience == Patience.SKIP_SLOW && slowHolders().contains(holder)) {
            return failedFuture(new TooSlow());
        }
        long sentAt = runtime.nanoTime();
        return runtime.onWorker(send(holder, request, ANSWER_TIME)
                .whenComplete((answer, failure) -> slowHolders.waitedFor(holder, sentAt)));
    }

    /** Completes with what the holder gives as its signature of custody. The time for that does not make it slow. */
    CompletableFuture<Bytes> offer(PublicKey holder, Deposit deposit) {
        return runtime.onWorker(send(holder, new PeerRequest.Offer(deposit), OFFER_TIME));
    }

    private CompletableFuture<Bytes> send(PublicKey holder, PeerRequest request, Duration patience) {
        return channel.ask(new NodeId(holder), PeerRequestCodec.encode(request), patience);
    }

    Set<PublicKey> slowHolders() {
        return slowHolders.now();
    }
}
