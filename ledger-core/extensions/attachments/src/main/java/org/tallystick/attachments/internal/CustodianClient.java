package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.failedFuture;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.Deposit;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/** Client for requests to other custodians, with slow-peer tracking. Its futures fail with an {@link IOException}. Thread-safe. */
final class CustodianClient {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** A custodian copies the entire attachment before responding to an offer. */
    private static final Duration OFFER_TIMEOUT = Duration.ofSeconds(60);

    /** How to treat a custodian that is {@linkplain SlowCustodianTracker marked as slow}. */
    enum SlowPeerPolicy {
        INCLUDE_SLOW,
        /** For work that would block other queued work. */
        SKIP_SLOW
    }

    /** The custodian was skipped, so this implies nothing about its copy. */
    static final class SlowPeerException extends IOException {

        private static final long serialVersionUID = 1L;

        SlowPeerException() {
            super("it responded too slowly, and is skipped for a few seconds");
        }
    }

    private final SealedChannel channel;
    private final CustodianRuntime runtime;
    private final SlowCustodianTracker slowCustodians;

    CustodianClient(SealedChannel channel, CustodianRuntime runtime) {
        this.channel = channel;
        this.runtime = runtime;
        this.slowCustodians = new SlowCustodianTracker(runtime::nanoTime);
    }

    CompletableFuture<Bytes> request(PublicKey custodian, PeerRequest request, SlowPeerPolicy waitPolicy) {
        if (waitPolicy == SlowPeerPolicy.SKIP_SLOW && slowCustodians().contains(custodian)) {
            return failedFuture(new SlowPeerException());
        }
        long sentAt = runtime.nanoTime();
        return runtime.onWorker(send(custodian, request, REQUEST_TIMEOUT)
                .whenComplete((response, failure) -> slowCustodians.recordLatency(custodian, sentAt)));
    }

    /** Completes with the custodian's unverified custody signature. The elapsed time does not count towards slowness. */
    CompletableFuture<Bytes> offer(PublicKey custodian, Deposit deposit) {
        return runtime.onWorker(send(custodian, new PeerRequest.Offer(deposit), OFFER_TIMEOUT));
    }

    private CompletableFuture<Bytes> send(PublicKey custodian, PeerRequest request, Duration waitPolicy) {
        return channel.request(new NodeId(custodian), PeerRequestCodec.encode(request), waitPolicy);
    }

    Set<PublicKey> slowCustodians() {
        return slowCustodians.currentlySlow();
    }
}
