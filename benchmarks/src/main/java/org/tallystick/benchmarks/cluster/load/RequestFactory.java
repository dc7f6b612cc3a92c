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
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/** Generates a workload's requests and signs its writes. Thread-safe. */
public final class RequestFactory {
    private static final long RESOURCE_LIMIT = 100_000;
    private static final long LIFETIME_MILLIS = 600_000;

    private final Hash chainId;
    private final Optional<Fee> fee;
    private final Workload workload;
    private final ContractCodec codec;
    private final double readFraction;
    private final Random random;
    private final AtomicLong numbers = new AtomicLong();

    /** Creates a factory; {@code readFraction} is from 0 to 1. */
    public RequestFactory(Hash chainId, Optional<Fee> fee, Workload workload, double readFraction, Random random) {
        this.chainId = chainId;
        this.fee = fee;
        this.workload = workload;
        this.codec = workload.codec();
        this.readFraction = readFraction;
        this.random = random;
    }

    /** Generates a random read or write. */
    LoadRequest next(Slot slot) {
        return drawsRead() ? read(slot) : write(slot);
    }

    /** Decides randomly whether the next request is a read. */
    boolean drawsRead() {
        return readFraction > 0 && random.nextDouble() < readFraction;
    }

    LoadRequest read(Slot slot) {
        Query<?> query = workload.read(random);
        return LoadRequest.read(numbers.incrementAndGet(), query, ControlCodec.encode(codec, query), slot);
    }

    LoadRequest write(Slot slot) {
        return sign(slot, workload.write(slot.account().index(), random));
    }

    /** Reuses a transiently rejected write whose sequence number is still free. */
    LoadRequest reuse(LoadRequest rejected) {
        return LoadRequest.write(
                numbers.incrementAndGet(), rejected.id(), rejected.encoded(), rejected.slot(), rejected.validUntil());
    }

    /** Whether a write is in the first half of its lifetime, and may be resent. */
    boolean isFresh(LoadRequest write) {
        return write.validUntil() - System.currentTimeMillis() > LIFETIME_MILLIS / 2;
    }

    /** Signs a call from the slot's account, using its next sequence number. */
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
                fee,
                Optional.empty());
        EncodedTransaction encoded = EncodedTransaction.of(
                TransactionCodec.sign(body, List.of(slot.account().key())));
        return LoadRequest.write(
                numbers.incrementAndGet(), encoded.id(), encoded.bytes().toArray(), slot, validUntil);
    }
}
