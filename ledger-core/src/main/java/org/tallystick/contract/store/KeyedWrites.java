package org.tallystick.contract.store;

import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractCodec;
import org.tallystick.internal.common.contract.IdempotencyKeys;
import org.tallystick.internal.common.contract.SystemContext;

/**
 * The idempotency keys of the writes in one batch. Each is recorded as if the write were a transaction of its own, so it does not
 * matter whether a write and its repeat travel alone or in a batch.
 */
record KeyedWrites(IdempotencyKeys keys, ContractCodec codec) {
    /** @param result that of the first write; empty if it was another call */
    record FirstWrite<R>(Optional<R> result) {}

    static KeyedWrites of(CallContext context, ContractCodec codec) {
        return new KeyedWrites(((SystemContext) context).idempotencyKeys(), codec);
    }

    /** Returns empty if the key is free. */
    <R> Optional<FirstWrite<R>> find(String key, Call<R> call) {
        return keys.find(key, codec.encode(call))
                .map(use -> new FirstWrite<>(use.isSameCall() ? Optional.of(resultOf(call, use)) : Optional.empty()));
    }

    private <R> R resultOf(Call<R> call, IdempotencyKeys.FirstUse use) {
        try {
            return codec.decodeResult(call, use.repeat().result());
        } catch (MalformedException e) {
            throw new IllegalStateException("the same call has returned this result", e);
        }
    }

    <R> void add(String key, Call<R> call, R result) {
        keys.add(key, codec.encode(call), codec.encodeCallResult(call, result));
    }

    /** Call it once, after the last {@link #add}. */
    void finish() {
        keys.scheduleRemoval();
    }
}
