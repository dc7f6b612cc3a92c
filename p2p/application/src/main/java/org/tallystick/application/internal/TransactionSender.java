package org.tallystick.application.internal;

import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/** Sends the transactions of one key through a gateway, each in a lane that is free. Safe for use by several threads; blocks. */
public final class TransactionSender {
    private record NextInLane(long sequence, Instant validUntil, long resourceLimit) {}

    private record SignedBody(Bytes body, List<TransactionSignature> signatures) {}

    private record NamedRevert(String name, Optional<Map<String, Object>> value) {}

    private record Executed(Optional<Object> result, Optional<NamedRevert> revert) {}

    private record Fate(String status, Optional<Executed> receipt) {}

    private final OperationSender sender;
    private final Hash chainId;
    private final Signer key;
    private final AccountId account;
    private final Deque<Integer> freeLanes = new ConcurrentLinkedDeque<>();
    private final AtomicInteger lanes = new AtomicInteger();

    /** The sender must sign in with the same key. */
    public TransactionSender(OperationSender sender, Hash chainId, Signer key) {
        this.sender = sender;
        this.chainId = chainId;
        this.key = key;
        this.account = AccountCodec.idOf(key.publicKey());
    }

    /** Signs a call once, and sends it until it is final. A lane whose transaction has an unknown fate is not used again. */
    public Optional<Object> send(ContractCodec codec, Call<?> call) {
        int lane = Objects.requireNonNullElseGet(freeLanes.pollFirst(), lanes::getAndIncrement);
        SignedBody signed;
        try {
            signed = sign(lane, codec, call);
        } catch (RuntimeException neverSent) {
            freeLanes.addFirst(lane);
            throw neverSent;
        }
        Fate fate;
        try {
            fate = read(Fate.class, sender.postTo("/v1/transactions", TypedJson.write(signed)));
        } catch (OperationRejectedException neverAccepted) {
            freeLanes.addFirst(lane);
            throw neverAccepted;
        }
        freeLanes.addFirst(lane);
        Optional<NamedRevert> revert = fate.receipt().flatMap(Executed::revert);
        if (revert.isPresent()) {
            throw new OperationRejectedException(
                    revert.get().name(), revert.get().value().orElse(Map.of()));
        } else if (!fate.status().equals("SUCCEEDED")) {
            throw new LedgerException("the transaction has ended as " + fate.status());
        }
        return fate.receipt().flatMap(Executed::result);
    }

    private SignedBody sign(int lane, ContractCodec codec, Call<?> call) {
        NextInLane next = read(NextInLane.class, sender.get("/v1/accounts/" + account + "/lanes/" + lane));
        Transaction body = Transaction.builder(chainId, account)
                .place(lane, next.sequence())
                .validUntil(next.validUntil())
                .call(codec.id(), codec.encode(call))
                .resourceLimit(next.resourceLimit())
                .build();
        return new SignedBody(
                TransactionCodec.encodeBody(body),
                TransactionCodec.sign(body, List.of(key)).witnesses());
    }

    private static <T> T read(Class<T> type, String json) {
        try {
            return TypedJson.readStored(type, json);
        } catch (MalformedException e) {
            throw new LedgerException("the gateway's answer cannot be read: " + e.getMessage(), e);
        }
    }
}
