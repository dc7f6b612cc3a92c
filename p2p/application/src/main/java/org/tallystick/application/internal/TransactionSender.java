package org.tallystick.application.internal;

import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/** Sends the transactions of one key through a gateway, each in a lane that is free. Safe for use by several threads; blocks. */
public final class TransactionSender {
    private static final String FEE_TOO_LOW = "FEE_TOO_LOW";

    private record GenesisBytes(Bytes encoded) {}

    private record PricedCall(AccountId sender, String contract, Bytes call) {}

    private record CallPrice(Optional<Fee.Quote> quote) {}

    private record NextInLane(long sequence, Instant validUntil, long resourceLimit) {}

    private record SignedBody(Bytes body, List<TransactionSignature> signatures) {}

    private record NamedRevert(String name, Optional<Map<String, Object>> value) {}

    private record Executed(long height, Optional<Object> result, Optional<NamedRevert> revert) {}

    private record Fate(String status, Optional<Executed> receipt) {}

    /** @param height of the block with its last transaction; 0 for none */
    private record FreeLane(int number, long height) {}

    private final OperationSender sender;
    private final Hash chainId;
    private final Signer key;
    private final AccountId account;
    private final Deque<FreeLane> freeLanes = new ConcurrentLinkedDeque<>();
    private final AtomicInteger lanes = new AtomicInteger();
    private volatile Optional<Fee> feeBound = Optional.empty(); // present once the ledger is known to have fees

    /** The sender must sign in with the same key. */
    public TransactionSender(OperationSender sender, Hash chainId, Signer key) {
        this.sender = sender;
        this.chainId = chainId;
        this.key = key;
        this.account = AccountCodec.idOf(key.publicKey());
    }

    /**
     * Signs a call, and sends it until it is final. A lane whose transaction has an unknown fate is not used again.
     *
     * <p>The first rejection for lack of a fee shows that the ledger has fees. That call is signed again for the same place in its
     * lane, so at most one of the two becomes final.
     *
     * <p>A rejection of a repetition leaves the fate unknown: behind a load balancer, another node may have taken an earlier attempt.
     */
    public Optional<Object> send(ContractCodec codec, Call<?> call) {
        FreeLane lane =
                Objects.requireNonNullElseGet(freeLanes.pollFirst(), () -> new FreeLane(lanes.getAndIncrement(), 0));
        AtomicBoolean wasRepeated = new AtomicBoolean();
        boolean isUnderWay = false;
        Fate fate;
        try {
            Transaction.Builder draft = draft(lane, codec, call);
            Optional<Fee> bound = feeBound;
            SignedBody signed = sign(bound.isPresent() ? withFee(draft, bound.get()) : draft.build());
            isUnderWay = true;
            try {
                fate = submit(signed, wasRepeated);
            } catch (OperationRejectedException rejected) {
                if (bound.isPresent() || !FEE_TOO_LOW.equals(rejected.getMessage())) {
                    throw rejected;
                }
                fate = submit(sign(withFee(draft, learnFeeBound())), wasRepeated);
            }
            lane = new FreeLane(
                    lane.number(), fate.receipt().map(Executed::height).orElse(0L));
            isUnderWay = false;
        } catch (OperationRejectedException rejected) {
            if (wasRepeated.get()) {
                throw mayBeFinal(rejected);
            }
            isUnderWay = false;
            throw rejected;
        } catch (LedgerException refused) {
            throw wasRepeated.get() && !(refused instanceof LedgerBusyException) ? mayBeFinal(refused) : refused;
        } finally {
            if (!isUnderWay) {
                freeLanes.addFirst(lane);
            }
        }
        Optional<NamedRevert> revert = fate.receipt().flatMap(Executed::revert);
        if (revert.isPresent()) {
            throw new OperationRejectedException(
                    revert.get().name(), revert.get().value().orElse(Map.of()));
        } else if (!fate.status().equals("SUCCEEDED")) {
            throw new LedgerException("the transaction has ended as " + fate.status());
        }
        return fate.receipt().flatMap(Executed::result);
    }

    private static LedgerBusyException mayBeFinal(RuntimeException answer) {
        return new LedgerBusyException(
                "the transaction may be final, although a repetition got " + answer.getMessage());
    }

    private Transaction.Builder draft(FreeLane lane, ContractCodec codec, Call<?> call) {
        String path = "/v1/accounts/" + account + "/lanes/" + lane.number();
        NextInLane next = read(NextInLane.class, sender.get(path, lane.height()));
        return Transaction.builder(chainId, account)
                .place(lane.number(), next.sequence())
                .validUntil(next.validUntil())
                .call(codec.id(), codec.encode(call))
                .resourceLimit(next.resourceLimit());
    }

    /** The bound follows from the genesis, which the chain id fixes. So no gateway can raise it. */
    private Fee learnFeeBound() {
        Genesis genesis;
        try {
            genesis = GenesisCodec.decode(
                    read(GenesisBytes.class, sender.get("/v1/genesis")).encoded());
        } catch (MalformedException e) {
            throw new LedgerException("the gateway's genesis cannot be read: " + e.getMessage(), e);
        }
        if (!GenesisCodec.chainId(genesis).equals(chainId) || genesis.economy().isEmpty()) {
            throw new LedgerException("the gateway asks for a fee, but shows no genesis with fees for " + chainId);
        }
        Fee bound = Fee.upTo(genesis.economy().get().defaultFeeLimit());
        feeBound = Optional.of(bound);
        return bound;
    }

    /** A call that is free gets no fee. */
    private Transaction withFee(Transaction.Builder draft, Fee bound) {
        Transaction bare = draft.build();
        String question =
                TypedJson.write(new PricedCall(account, bare.contract().name(), bare.call()));
        Optional<Fee.Quote> quote =
                read(CallPrice.class, sender.postTo("/v1/quotes", question)).quote();
        if (quote.isEmpty()) {
            return bare;
        }
        Fee.Quote sized = quote.get().forSigners(1, 0, bare.resourceLimit());
        Fee fee = sized.offer(bound).orElseThrow(() -> new OperationRejectedException(FEE_TOO_LOW));
        return draft.resourceLimit(sized.resourceLimit()).fee(fee).build();
    }

    private SignedBody sign(Transaction body) {
        return new SignedBody(
                TransactionCodec.encodeBody(body),
                TransactionCodec.sign(body, List.of(key)).witnesses());
    }

    private Fate submit(SignedBody signed, AtomicBoolean wasRepeated) {
        return read(Fate.class, sender.submit(TypedJson.write(signed), () -> wasRepeated.set(true)));
    }

    private static <T> T read(Class<T> type, String json) {
        try {
            return TypedJson.readStored(type, json);
        } catch (MalformedException e) {
            throw new LedgerException("the gateway's answer cannot be read: " + e.getMessage(), e);
        }
    }
}
