package org.tallystick.anchor.service;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.internal.MlDsaCosignature;
import org.tallystick.anchor.internal.service.AnchorLedger;
import org.tallystick.anchor.internal.service.AnchorScheduler;
import org.tallystick.anchor.internal.service.CheckpointSigner;
import org.tallystick.anchor.internal.service.NodeAnchorLedger;
import org.tallystick.anchor.internal.service.WitnessMetrics;
import org.tallystick.anchor.internal.service.WitnessTask;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.internal.common.runtime.ServiceTask;
import org.tallystick.internal.common.runtime.ServiceThreads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.support.Experimental;

/**
 * Anchors a ledger: periodically publishes the history root as a signed checkpoint, has each {@link Witness} time-stamp it, and
 * stores the receipts on the ledger. Renews time stamps before their certificates expire.
 *
 * <p>The node needs the {@link Anchors} contract, and the key's account needs the {@linkplain #mandate mandate}. The service
 * uses one thread plus one per witness, and never delays block production. Failures are retried, also after a restart, and
 * appear in the node's health report meanwhile. All times come from {@link Ledger#now()}. Thread-safe.
 */
public final class AnchorService implements LedgerService {
    private static final Duration DAY = Duration.ofDays(1);
    private static final int MAX_RENEWALS_PER_DAY = 24;

    private final Signer key;
    private final Path directory;
    private final List<Witness> witnesses;
    private final CheckpointSigner signer;
    private final Duration interval;
    private final Duration renewalMargin;
    private final Duration poll;
    private volatile Optional<Started> started = Optional.empty();
    private boolean closed; // guarded by this

    private record Started(
            AnchorLedger ledger, List<ServiceTask> tasks, List<WitnessTask> witnessTasks, ServiceThreads threads) {}

    private AnchorService(Builder builder) {
        key = builder.key;
        directory = builder.directory;
        witnesses = List.copyOf(builder.witnesses);
        signer = new CheckpointSigner(key, builder.mlDsaSeed);
        interval = builder.interval;
        renewalMargin = builder.renewalMargin;
        poll = builder.poll;
    }

    /**
     * Returns a builder.
     *
     * @param key signs the checkpoints and the account's calls; grant it no other role
     * @param directory stores pending witness requests; created on demand, and exclusive to this service
     */
    public static Builder builder(Signer key, Path directory) {
        return new Builder(key, directory);
    }

    /** Returns the signing key's account. On a permissioned ledger, the account must be admitted. */
    public AccountId account() {
        return AccountCodec.idOf(key.publicKey());
    }

    /** Returns the role that the governors must grant. It allows twice the calls that anchors and renewals can need per day. */
    public AccessContract.Grant mandate() {
        long anchors = DAY.dividedBy(interval) + 1;
        long calls = anchors * (2 + witnesses.size()) + (long) MAX_RENEWALS_PER_DAY * witnesses.size();
        return new AccessContract.Grant(
                new AccessContract.Holder(Anchors.ANCHORER, account(), AccessContract.EVERYWHERE),
                new AccessContract.Terms(Optional.empty(), Amount.of(2 * calls)));
    }

    /** Returns the keys that verify this service's checkpoints of a ledger: Ed25519, and ML-DSA-44 if configured. */
    @Experimental
    public List<SignedNote.VerifierKey> verifierKeys(Hash chainId) {
        return signer.verifierKeys(chainId);
    }

    /**
     * Requests an immediate anchor over the current head, even on an idle ledger, and retries failed steps. Does not block;
     * {@link Anchors.Witnessed} announces the receipt.
     *
     * @throws IllegalStateException when the service does not run
     */
    public void anchorNow() {
        Started running = started.orElseThrow(() -> new IllegalStateException("the anchor service is not running"));
        running.tasks().forEach(ServiceTask::skipBackoff);
        running.threads().wake();
    }

    @Override
    public synchronized void start(Ledger node) {
        if (closed || started.isPresent()) {
            throw new IllegalStateException("an anchor service can be started only once");
        }
        AnchorLedger ledger = new NodeAnchorLedger(node, node.account(key));
        List<WitnessTask> witnessTasks = witnesses.stream()
                .map(witness -> new WitnessTask(ledger, witness, directory, renewalMargin))
                .toList();
        List<ServiceTask> tasks = new ArrayList<>(List.of(new AnchorScheduler(ledger, signer, interval)));
        tasks.addAll(witnessTasks);
        ServiceThreads threads = new ServiceThreads(
                node.operations()::newRuntime, node.operations().taskWarnings(), "anchor", tasks, poll);
        started = Optional.of(new Started(ledger, tasks, witnessTasks, threads));
        threads.start();
    }

    @Override
    public List<String> warnings() {
        return ifRunning(running -> {
            Instant now = running.ledger().now();
            return running.tasks().stream()
                    .flatMap(task -> task.warnings(now).stream())
                    .toList();
        });
    }

    @Override
    public List<Metrics.Series> metrics() {
        return ifRunning(running -> {
            Instant now = running.ledger().now();
            return WitnessMetrics.series(running.witnessTasks().stream()
                    .map(task -> task.metrics(now))
                    .toList());
        });
    }

    private <T> List<T> ifRunning(Function<Started, List<T>> report) {
        try {
            return started.map(report).orElse(List.of());
        } catch (LedgerException nodeIsAway) {
            return List.of();
        }
    }

    /** Stops the threads and closes the witnesses. The next service resumes pending requests. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            started.ifPresent(running -> running.threads().close());
            started = Optional.empty();
            witnesses.forEach(Witness::close);
        }
    }

    /** Builds an anchor service. Methods throw {@link IllegalArgumentException} for out-of-range values. Not thread-safe. */
    public static final class Builder {
        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9 ._-]{1," + Anchors.MAX_NAME + "}");
        private static final Duration YEAR = Duration.ofDays(366);

        private final Signer key;
        private final Path directory;
        private final List<Witness> witnesses = new ArrayList<>();
        private Optional<byte[]> mlDsaSeed = Optional.empty();
        private Duration interval = Duration.ofHours(1);
        private Duration renewalMargin = Duration.ofDays(30);
        private Duration poll = Duration.ofSeconds(1);

        private Builder(Signer key, Path directory) {
            this.key = Objects.requireNonNull(key, "key");
            this.directory = directory.toAbsolutePath();
        }

        /**
         * Adds a witness, which is closed with the service. Requires 1 to {@link Anchors#MAX_RECEIPTS} witnesses with unique
         * names.
         */
        public Builder witness(Witness witness) {
            String name = witness.name();
            require(
                    NAME.matcher(name).matches() && NAME.matcher(witness.kind()).matches(),
                    "the name and the kind of a witness have 1 to 64 of a-z, A-Z, 0-9, space, '.', '_' and '-'");
            require(
                    witnesses.stream().noneMatch(other -> other.name().equalsIgnoreCase(name)),
                    "two witnesses have the name " + name);
            require(
                    witnesses.size() < Anchors.MAX_RECEIPTS,
                    "there are at most " + Anchors.MAX_RECEIPTS + " witnesses");
            witnesses.add(witness);
            return this;
        }

        /** Sets the anchoring interval, from a second to a year; the default is an hour. An idle ledger is not anchored. */
        public Builder every(Duration value) {
            require(
                    isWithin(value, Duration.ofSeconds(1), YEAR),
                    "the anchoring interval must be from a second to a year");
            interval = value;
            return this;
        }

        /** Sets how long before certificate expiry time stamps are renewed, from a day to a year; the default is 30 days. */
        public Builder renewBefore(Duration value) {
            require(isWithin(value, DAY, YEAR), "the renewal margin must be from a day to a year");
            renewalMargin = value;
            return this;
        }

        /** Sets the wall-clock interval for polling the ledger and its clock, from 10 ms to a minute; the default is a second. */
        public Builder poll(Duration value) {
            require(
                    isWithin(value, Duration.ofMillis(10), Duration.ofMinutes(1)),
                    "the poll interval must be 10 ms to 60 s");
            poll = value;
            return this;
        }

        /** Signs checkpoints with ML-DSA-44 too, which adds 3.3 kB to each. Copies the seed: 32 secret, random bytes. */
        public Builder mlDsa(byte[] seed) {
            HostLibrary.RECENT_BOUNCY_CASTLE.require();
            require(seed.length == MlDsaCosignature.SEED_BYTES, "the seed of an ML-DSA key has 32 bytes");
            mlDsaSeed = Optional.of(seed.clone());
            return this;
        }

        /** Builds the service for {@link org.tallystick.api.bootstrap.LedgerBuilder#service}. Performs no I/O. */
        public AnchorService build() {
            require(!witnesses.isEmpty(), "an anchor service needs a witness");
            return new AnchorService(this);
        }

        private static boolean isWithin(Duration value, Duration min, Duration max) {
            return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
        }

        private static void require(boolean condition, String rule) {
            if (!condition) {
                throw new IllegalArgumentException(rule);
            }
        }
    }
}
