package org.tallystick.anchor;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.tallystick.anchor.internal.MlDsaCosignature;
import org.tallystick.anchor.internal.service.AnchorLedger;
import org.tallystick.anchor.internal.service.AnchorSchedule;
import org.tallystick.anchor.internal.service.CheckpointSigner;
import org.tallystick.anchor.internal.service.NodeAnchorLedger;
import org.tallystick.anchor.internal.service.WitnessFigures;
import org.tallystick.anchor.internal.service.WitnessTask;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contracts.anchors.Anchors;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.runtime.ServiceTask;
import org.tallystick.internal.runtime.ServiceThreads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/**
 * Anchors a ledger: on a schedule it publishes the history root as a signed checkpoint, has each {@link Witness} fix that, and
 * brings the receipts onto the ledger. It renews stamps before their certificates end.
 *
 * <p>The node needs {@link Anchors} among its contracts, and the key's account needs the {@linkplain #mandate mandate}. The
 * service has one thread, and one for each witness; no block waits for them. What fails is tried again, also after a restart, and
 * stands in the node's health meanwhile. All times are those of {@link Ledger#now()}. Safe for use by several threads.
 */
public final class AnchorService implements LedgerService {
    private static final Duration DAY = Duration.ofDays(1);
    private static final int MAX_RENEWALS_A_DAY = 24;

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
            AnchorLedger ledger, List<ServiceTask> tasks, List<WitnessTask> ofWitnesses, ServiceThreads threads) {}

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
     * Starts the configuration of a service.
     *
     * @param key signs the checkpoints, and the calls of its account; give it no other role
     * @param directory keeps what witnesses have yet to finish; made when it is needed, and for this service alone
     */
    public static Builder builder(Signer key, Path directory) {
        return new Builder(key, directory);
    }

    /** The account of the key. On a ledger with members it must be admitted. */
    public AccountId account() {
        return AccountCodec.idOf(key.publicKey());
    }

    /** The role that the governors must grant: for twice the calls that the schedule and the renewals can need in a day. */
    public AccessContract.Grant mandate() {
        long anchors = DAY.dividedBy(interval) + 1;
        long calls = anchors * (2 + witnesses.size()) + (long) MAX_RENEWALS_A_DAY * witnesses.size();
        return new AccessContract.Grant(
                new AccessContract.Holder(Anchors.ANCHORER, account(), AccessContract.EVERYWHERE),
                new AccessContract.Terms(Optional.empty(), Amount.of(2 * calls)));
    }

    /** The keys that check this service's checkpoints of a ledger: Ed25519, and ML-DSA-44 if it has one. */
    public List<SignedNote.VerifierKey> verifierKeys(Hash chainId) {
        return signer.verifierKeys(chainId);
    }

    /**
     * Asks for an anchor over the present head, ahead of the schedule and also on an idle ledger, and repeats what has failed. Does
     * not block; {@link Anchors.Witnessed} announces the receipt.
     *
     * @throws IllegalStateException when the service does not run
     */
    public void anchorNow() {
        Started running = started.orElseThrow(() -> new IllegalStateException("the anchor service does not run"));
        running.tasks().forEach(ServiceTask::hurry);
        running.threads().wake();
    }

    @Override
    public synchronized void start(Ledger node) {
        if (closed || started.isPresent()) {
            throw new IllegalStateException("an anchor service serves one node, once");
        }
        AnchorLedger ledger = new NodeAnchorLedger(node, node.account(key));
        List<WitnessTask> ofWitnesses = witnesses.stream()
                .map(witness -> new WitnessTask(ledger, witness, directory, renewalMargin))
                .toList();
        List<ServiceTask> tasks = new ArrayList<>(List.of(new AnchorSchedule(ledger, signer, interval)));
        tasks.addAll(ofWitnesses);
        ServiceThreads threads = new ServiceThreads(node.operations()::newRuntime, "anchor", tasks, poll);
        started = Optional.of(new Started(ledger, tasks, ofWitnesses, threads));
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
            return WitnessFigures.series(running.ofWitnesses().stream()
                    .map(task -> task.figures(now))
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

    /** Ends the threads, and closes the witnesses. What they have not finished is taken up by the next service. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            started.ifPresent(running -> running.threads().close());
            started = Optional.empty();
            witnesses.forEach(Witness::close);
        }
    }

    /** The settings of a service. Methods throw {@link IllegalArgumentException} for a value out of bounds. For one thread. */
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

        /** Adds a witness, which the service closes with itself. It needs 1 to {@link Anchors#MAX_RECEIPTS}, each with its own name. */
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

        /** The time from one anchor to the next, from a second to a year; an hour without this call. An idle ledger gets none. */
        public Builder every(Duration value) {
            require(isWithin(value, Duration.ofSeconds(1), YEAR), "anchors are from a second to a year apart");
            interval = value;
            return this;
        }

        /** How long before a certificate ends its stamps are renewed, from a day to a year; 30 days without this call. */
        public Builder renewBefore(Duration value) {
            require(isWithin(value, DAY, YEAR), "stamps are renewed from a day to a year before their end");
            renewalMargin = value;
            return this;
        }

        /** The real time between two looks at the ledger and its clock, from 10 ms to a minute; a second without this call. */
        public Builder poll(Duration value) {
            require(
                    isWithin(value, Duration.ofMillis(10), Duration.ofMinutes(1)),
                    "the service looks every 10 ms to 60 s");
            poll = value;
            return this;
        }

        /** Signs checkpoints with ML-DSA-44 too, which adds 3.3 kB to each. Copies the seed: 32 secret, random bytes. */
        public Builder mlDsa(byte[] seed) {
            require(seed.length == MlDsaCosignature.SEED_BYTES, "the seed of an ML-DSA key has 32 bytes");
            mlDsaSeed = Optional.of(seed.clone());
            return this;
        }

        /** The service, for {@link org.tallystick.api.LedgerBuilder#service}. Does no I/O. */
        public AnchorService build() {
            require(!witnesses.isEmpty(), "an anchor service needs a witness");
            return new AnchorService(this);
        }

        private static boolean isWithin(Duration value, Duration min, Duration max) {
            return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
        }

        private static void require(boolean holds, String rule) {
            if (!holds) {
                throw new IllegalArgumentException(rule);
            }
        }
    }
}
