package org.tallystick.benchmarks.cluster.load;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.workload.Workload;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/** Draws the requests of a workload, and signs its writes. Safe for use by several threads. */
public final class RequestFactory {
    private static final long RESOURCE_LIMIT = 100_000;
    private static final long LIFETIME_MILLIS = 600_000;

    private final Hash chainId;
    private final Optional<Fee> fee;
    private final Workload workload;
    private final ContractCodec codec;
    private final double readShare;
    private final Random random;
    private final AtomicLong numbers = new AtomicLong();

    /** With the share of requests that are reads, from 0 to 1. */
    public RequestFactory(Hash chainId, Optional<Fee> fee, Workload workload, double readShare, Random random) {
        this.chainId = chainId;
        this.fee = fee;
        this.workload = workload;
        this.codec = workload.codec();
        this.readShare = readShare;
        this.random = random;
    }

    /** Draws a read or a write. */
    LoadRequest next(Slot slot) {
        return drawsRead() ? read(slot) : write(slot);
    }

    /** Draws whether the next request is a read. */
    boolean drawsRead() {
        return readShare > 0 && random.nextDouble() < readShare;
    }

    LoadRequest read(Slot slot) {
        Query<?> query = workload.read(random);
        return LoadRequest.read(numbers.incrementAndGet(), query, ControlCodec.encode(codec, query), slot);
    }

    LoadRequest write(Slot slot) {
        return sign(slot, workload.write(slot.account().index(), random));
    }

    /** A write that was refused for the time being and whose sequence number is still free, to be sent again. */
    LoadRequest again(LoadRequest refused) {
        return LoadRequest.write(
                numbers.incrementAndGet(), refused.id(), refused.encoded(), refused.slot(), refused.validUntil());
    }

    /** Whether a write may be sent again: not when its time is half over. */
    boolean isFresh(LoadRequest write) {
        return write.validUntil() - System.currentTimeMillis() > LIFETIME_MILLIS / 2;
    }

    /** A call from a slot's account, with its next sequence number. */
    LoadRequest sign(Slot slot, Call<?> call) {
        long validUntil = System.currentTimeMillis() + LIFETIME_MILLIS;
        Transaction body = new Transaction(
                chainId,
                slot.account().id(),
                slot.lane(),
                slot.nextSequence(),
                validUntil,
                codec.id(),
                codec.encode(call),
                RESOURCE_LIMIT,
                List.of(),
                fee);
        EncodedTransaction encoded = EncodedTransaction.of(
                TransactionCodec.sign(body, List.of(slot.account().key())));
        return LoadRequest.write(
                numbers.incrementAndGet(), encoded.id(), encoded.bytes().toArray(), slot, validUntil);
    }
}
