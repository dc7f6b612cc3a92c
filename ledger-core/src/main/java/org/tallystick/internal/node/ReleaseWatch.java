package org.tallystick.internal.node;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health.MissingVersion;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.mempool.TransactionAdmission;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.model.ValidatorSet;

/** Follows the coming versions: says which this node lacks, and on a validator announces those that it carries. */
final class ReleaseWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseWatch.class);
    private static final long SAMPLE_MS = 60_000;
    private static final long RETRY_MS = 2_000;
    private static final long VALID_MS = 30_000;

    private final CarriedContracts contracts;
    private final FinalChain chain;
    private final LedgerClock clock;
    private final List<Signer> keys;
    private final TransactionAdmission admission;
    private final Executor thread;
    private volatile Sample older;
    private volatile Sample newer;
    private volatile long nextTry = Long.MIN_VALUE;
    private volatile List<Release> warnedOf = List.of();

    private record Sample(long height, long millis) {}

    /** @param thread may block, as a key may */
    ReleaseWatch(
            CarriedContracts contracts,
            FinalChain chain,
            LedgerClock clock,
            List<Signer> keys,
            TransactionAdmission admission,
            Executor thread) {
        this.contracts = contracts;
        this.chain = chain;
        this.clock = clock;
        this.keys = keys;
        this.admission = admission;
        this.thread = thread;
        this.older = new Sample(chain.head().height(), clock.steady());
        this.newer = older;
    }

    List<MissingVersion> lacks() {
        BlockState head = chain.head();
        return head.versions().coming().stream()
                .filter(release -> !contracts.carries(release))
                .map(release -> contracts.missing(
                        release.name(),
                        release.version(),
                        release.height(),
                        timeUntil(release.height(), head.height())))
                .toList();
    }

    /** With one digit of the largest unit, so that the health does not change with every block. */
    private Optional<Duration> timeUntil(long height, long head) {
        Sample from = older;
        if (head <= from.height()) {
            return Optional.empty();
        }
        double millis = (double) (clock.steady() - from.millis()) / (head - from.height()) * Math.max(0, height - head);
        long unit = millis >= 3_600_000 ? 3_600_000 : millis >= 60_000 ? 60_000 : 1_000;
        long count = BigDecimal.valueOf(Math.min(Math.ceil(millis / unit), 1e6))
                .round(new MathContext(1))
                .longValue();
        return Optional.of(Duration.ofMillis(count * unit));
    }

    /** Called twice a second; never blocks. */
    void round(BooleanSupplier inStep) {
        BlockState head = chain.head();
        long now = clock.steady();
        if (now - newer.millis() > SAMPLE_MS) {
            older = newer;
            newer = new Sample(head.height(), now);
        }
        List<Release> coming = head.versions().coming();
        if (!coming.equals(warnedOf)) {
            warnedOf = coming;
            lacks().forEach(missing -> LOG.warn("{}", missing.suggestion()));
        }
        if (!coming.isEmpty() && now >= nextTry && inStep.getAsBoolean()) {
            nextTry = Long.MAX_VALUE;
            CompletableFuture.supplyAsync(this::announce, thread)
                    .thenCompose(sent -> sent)
                    .whenComplete((sent, fault) -> {
                        if (fault != null) {
                            LOG.warn("a version could not be announced; it is tried again: {}", fault.getMessage());
                        }
                        nextTry = clock.steady() + (fault == null ? 0 : RETRY_MS);
                    });
        }
    }

    /** Corrects the first release about which the ledger says something else of this validator than is so. */
    private CompletableFuture<Bytes> announce() {
        try (ChainView view = chain.view()) {
            StateReads state = view::state;
            ValidatorSet validators = view.head().epochInfo().config().validators();
            for (Release release : view.head().versions().coming()) {
                RegistryContract.Progress progress =
                        RegistryState.progress(state.of(RegistryContract.ID), release.name());
                boolean carries = contracts.carries(release);
                Bytes schema = contracts
                        .find(release.name(), release.version())
                        .map(contract -> contract.ref().schema())
                        .orElse(Bytes.EMPTY);
                boolean supplies = carries && !progress.hasSchema();
                for (Signer key : keys) {
                    if (validators.indexOf(key.publicKey()).isPresent()
                            && (supplies || carries != progress.carriers().contains(key.publicKey()))) {
                        Transaction body = transaction(
                                view,
                                key,
                                new RegistryContract.Announce(release, carries, supplies ? schema : Bytes.EMPTY));
                        return CompletableFuture.supplyAsync(() -> TransactionCodec.sign(body, List.of(key)), thread)
                                .thenCompose(signed -> admission.submit(signed, Optional.empty()))
                                .thenApply(SubmitResult::resultOrThrow);
                    }
                }
            }
            return CompletableFuture.completedFuture(Bytes.EMPTY);
        }
    }

    private Transaction transaction(ChainView view, Signer key, Call<?> call) {
        AccountId account = AccountCodec.idOf(key.publicKey());
        Parameters limits = view.head().epochInfo().config().parameters();
        return Transaction.builder(view.head().header().chainId(), account)
                .place(0, AccountValidator.nextSequence(view::state, account, 0))
                .validUntil(
                        Instant.ofEpochMilli(clock.now() + Math.min(VALID_MS, limits.maxTransactionLifetimeMs() / 2)))
                .call(RegistryContract.ID, contracts.codec(call.getClass()).encode(call))
                .resourceLimit(limits.maxResourceLimit())
                .build();
    }
}
