package org.tallystick.application.internal.client;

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
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.application.internal.system.SystemAdapter;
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

/** Submits one key's transactions through a gateway, each in a free lane. Thread-safe; blocks. */
public final class TransactionSender {
    private static final String FEE_TOO_LOW = "FEE_TOO_LOW";
    private static final long VALIDITY_JITTER_MILLIS = 250; // half of the shortest validity that a ledger can have
    private static final int LIMIT_DIVISOR = 32;

    private record GenesisBytes(Bytes encoded) {}

    private record PricedCall(AccountId sender, String contract, Bytes call) {}

    private record CallPrice(Optional<Fee.Quote> quote) {}

    private record NextInLane(int lane, long sequence, Instant validUntil, long resourceLimit) {}

    private record SignedBody(Bytes body, List<TransactionSignature> signatures) {}

    private record NamedRevert(String name, Optional<Map<String, Object>> value) {}

    private record Executed(long height, Optional<Object> result, Optional<NamedRevert> revert) {}

    private record SubmitResponse(String status, Optional<Executed> receipt) {}

    /** @param height the height of the block with the lane's last transaction; 0 if none */
    private record FreeLane(int number, long height) {}

    private final OperationSender sender;
    private final Hash chainId;
    private final Signer key;
    private final AccountId account;
    private final Deque<FreeLane> freeLanes = new ConcurrentLinkedDeque<>();
    private final AtomicInteger lanes = new AtomicInteger();
    private volatile Optional<Fee> maxFee = Optional.empty(); // present once the ledger is known to have fees

    /** The sender must sign in with the same key. */
    public TransactionSender(OperationSender sender, Hash chainId, Signer key) {
        this.sender = sender;
        this.chainId = chainId;
        this.key = key;
        this.account = AccountCodec.idOf(key.publicKey());
    }

    /**
     * Signs a call and resubmits it until it is final. A lane whose transaction has an unknown outcome is not reused.
     *
     * <p>The first rejection for a missing fee reveals that the ledger has fees. That call is signed again with the same
     * sequence number, so at most one of the two is finalised.
     *
     * <p>If a retry is rejected, the outcome is unknown: behind a load balancer, another node may have accepted an earlier
     * attempt.
     */
    public Optional<Object> send(ContractCodec codec, Call<?> call) {
        FreeLane lane =
                Objects.requireNonNullElseGet(freeLanes.pollFirst(), () -> new FreeLane(lanes.getAndIncrement(), 0));
        AtomicBoolean wasRetried = new AtomicBoolean();
        boolean isInFlight = false;
        SubmitResponse outcome;
        try {
            Transaction.Builder draft = draft(lane, codec, call);
            Optional<Fee> bound = maxFee;
            SignedBody signed = sign(bound.isPresent() ? withFee(draft, bound.get()) : draft.build());
            isInFlight = true;
            try {
                outcome = submit(signed, wasRetried);
            } catch (OperationRejectedException rejected) {
                if (bound.isPresent() || !FEE_TOO_LOW.equals(rejected.getMessage())) {
                    throw rejected;
                }
                outcome = submit(sign(withFee(draft, fetchMaxFee())), wasRetried);
            }
            lane = new FreeLane(
                    lane.number(), outcome.receipt().map(Executed::height).orElse(0L));
            isInFlight = false;
        } catch (OperationRejectedException rejected) {
            if (wasRetried.get()) {
                throw mayBeFinal(rejected);
            }
            isInFlight = false;
            throw rejected;
        } catch (LedgerException refused) {
            throw wasRetried.get() && !(refused instanceof LedgerBusyException) ? mayBeFinal(refused) : refused;
        } finally {
            if (!isInFlight) {
                freeLanes.addFirst(lane);
            }
        }
        Optional<NamedRevert> revert = outcome.receipt().flatMap(Executed::revert);
        if (revert.isPresent()) {
            throw new OperationRejectedException(
                    revert.get().name(), revert.get().value().orElse(Map.of()));
        } else if (!outcome.status().equals("SUCCEEDED")) {
            throw new LedgerException("the transaction has ended as " + outcome.status());
        }
        return outcome.receipt().flatMap(Executed::result);
    }

    private static LedgerBusyException mayBeFinal(RuntimeException rejection) {
        return new LedgerBusyException("the transaction may be final, although a retry got " + rejection.getMessage());
    }

    private Transaction.Builder draft(FreeLane lane, ContractCodec codec, Call<?> call) {
        String path = "/v1/accounts/" + account + "/lanes/" + lane.number();
        NextInLane next = read(NextInLane.class, sender.get(path, lane.height()));
        return Transaction.builder(chainId, account)
                .laneAndSequence(next.lane(), next.sequence())
                .validUntil(next.validUntil().minusMillis(randomBelow(VALIDITY_JITTER_MILLIS)))
                .call(codec.id(), codec.encode(call))
                .resourceLimit(varied(next.resourceLimit()));
    }

    /** Equal calls of two processes must differ, or they are one transaction that is reported to both. */
    private static long varied(long resourceLimit) {
        return resourceLimit - randomBelow(Math.max(resourceLimit, 0) / LIMIT_DIVISOR + 1);
    }

    private static long randomBelow(long bound) {
        return Math.floorMod(SystemAdapter.randomHash().word(0), bound);
    }

    /** The fee limit is derived from the genesis, which the chain id commits to, so a gateway cannot raise it. */
    private Fee fetchMaxFee() {
        Genesis genesis;
        try {
            genesis = GenesisCodec.decode(
                    read(GenesisBytes.class, sender.get("/v1/genesis")).encoded());
        } catch (MalformedException e) {
            throw new LedgerException("the gateway's genesis cannot be read: " + e.getMessage(), e);
        }
        if (!GenesisCodec.chainId(genesis).equals(chainId) || genesis.economy().isEmpty()) {
            throw new LedgerException("the gateway requires a fee, but serves no genesis with fees for " + chainId);
        }
        Fee bound = Fee.upTo(genesis.economy().get().defaultFeeLimit());
        maxFee = Optional.of(bound);
        return bound;
    }

    /** Adds no fee to a free call. */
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
        return draft.resourceLimit(varied(sized.resourceLimit())).fee(fee).build();
    }

    private SignedBody sign(Transaction body) {
        return new SignedBody(
                TransactionCodec.encodeBody(body),
                TransactionCodec.sign(body, List.of(key)).signatures());
    }

    private SubmitResponse submit(SignedBody signed, AtomicBoolean wasRetried) {
        return read(SubmitResponse.class, sender.submit(TypedJson.write(signed), () -> wasRetried.set(true)));
    }

    private static <T> T read(Class<T> type, String json) {
        try {
            return TypedJson.readStored(type, json);
        } catch (MalformedException e) {
            throw new LedgerException("the gateway's response cannot be read: " + e.getMessage(), e);
        }
    }
}
