package org.tallystick.proof;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;

/**
 * The trust anchor of a light client: a final block, and the configuration of its epoch. All later verification relies on
 * it, so accept one from a trusted source only. Contains no secret.
 *
 * @param chainId the ledger
 * @param height the block's height; 0 for a genesis
 * @param block the block's hash; {@link Hash#ZERO} when only the genesis is known
 * @param config the configuration active at the block. For the last block of an epoch a node gives the next one; a light
 *     client knows only the one that ends
 * @param trust for how long the validators of the configuration are relied on; empty for no end
 */
public record Checkpoint(Hash chainId, long height, Hash block, LedgerConfig config, Optional<Trust> trust) {
    private static final Bytes MAGIC = Bytes.utf8("tallystick/check");
    private static final int VERSION = 1;

    /** The format version of a checkpoint with a trusting period. */
    private static final int EXPIRING = 2;

    /**
     * The trusting period of a checkpoint. Under proof of stake, it must be shorter than the unbonding period, after which
     * validators can sign a conflicting history without penalty.
     *
     * @param since the block timestamp, in the years 1970 to 9999; truncated to milliseconds
     * @param period from 1 ms to {@link #MAX_PERIOD}; truncated to milliseconds
     */
    public record Trust(Instant since, Duration period) {
        /** The maximum trusting period, a hundred years. */
        public static final Duration MAX_PERIOD = Duration.ofDays(36_500);

        private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

        /** Checks the bounds. */
        public Trust {
            since = since.truncatedTo(ChronoUnit.MILLIS);
            period = period.truncatedTo(ChronoUnit.MILLIS);
            if (period.isZero() || period.isNegative() || period.compareTo(MAX_PERIOD) > 0) {
                throw new IllegalArgumentException("a trusting period is from 1 ms to 36,500 days, not " + period);
            }
            if (since.isBefore(Instant.EPOCH) || since.isAfter(LATEST)) {
                throw new IllegalArgumentException("a trusting period begins from 1970 to 9999, not at " + since);
            }
        }
    }

    /** Rejects null and a negative height. */
    public Checkpoint {
        Objects.requireNonNull(chainId, "chainId");
        Objects.requireNonNull(block, "block");
        Objects.requireNonNull(config, "config");
        Objects.requireNonNull(trust, "trust");
        if (height < 0) {
            throw new IllegalArgumentException("a height is at least 0, not " + height);
        }
    }

    /** A checkpoint that never expires. */
    public Checkpoint(Hash chainId, long height, Hash block, LedgerConfig config) {
        this(chainId, height, block, config, Optional.empty());
    }

    /** The checkpoint of a genesis, with its {@linkplain Genesis#trustingPeriod trusting period}. */
    public static Checkpoint of(Genesis genesis) {
        Optional<Trust> trust =
                genesis.trustingPeriod().map(period -> new Trust(Instant.ofEpochMilli(genesis.timestamp()), period));
        return new Checkpoint(GenesisCodec.chainId(genesis), 0, Hash.ZERO, genesis.config(), trust);
    }

    /**
     * Returns a copy with another trusting period, which a light client propagates to the checkpoints that it reaches.
     *
     * @param since the time of the block
     * @throws IllegalArgumentException when the two are no {@link Trust}
     */
    public Checkpoint trustedFor(Instant since, Duration period) {
        return new Checkpoint(chainId, height, block, config, Optional.of(new Trust(since, period)));
    }

    /** Returns the instant from which a light client no longer trusts this checkpoint; empty if it never expires. */
    public Optional<Instant> expiry() {
        return trust.map(known -> known.since().plus(known.period()));
    }

    /** Whether the trusting period has expired at the given time. */
    public boolean isExpiredAt(Instant now) {
        return expiry().filter(end -> !now.isBefore(end)).isPresent();
    }

    /**
     * Returns the SHA-256 of {@link #toBytes()}. Check this id against the source rather than the block hash: a forged
     * checkpoint can pair a real block with a different validator set.
     */
    public Hash id() {
        return Sha256.hash(toBytes());
    }

    /** Returns the canonical encoding, suitable for storing in a file. */
    public Bytes toBytes() {
        CanonicalWriter out = new CanonicalWriter(1024);
        out.raw(MAGIC)
                .u8(trust.isPresent() ? EXPIRING : VERSION)
                .hash(chainId)
                .u64(height)
                .hash(block);
        ConfigCodec.write(config, out);
        trust.ifPresent(known ->
                out.u64(known.since().toEpochMilli()).u64(known.period().toMillis()));
        return out.toBytes();
    }

    /**
     * Decodes the output of {@link #toBytes()}.
     *
     * @throws MalformedException when it is not a canonical encoding
     */
    public static Checkpoint read(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        if (encoded.size() < MAGIC.size() || !in.raw("mark", MAGIC.size()).equals(MAGIC)) {
            throw new MalformedException("it does not begin with " + MAGIC.toUtf8() + " as a checkpoint does");
        }
        int version = in.u8("version of the checkpoint");
        if (version != VERSION && version != EXPIRING) {
            throw new MalformedException(
                    "checkpoint version " + version + " is not supported; the current version is " + EXPIRING);
        }
        Checkpoint checkpoint = new Checkpoint(
                in.hash("chain id"),
                in.u64("height"),
                in.hash("block"),
                ConfigCodec.read(in),
                version == EXPIRING
                        ? Optional.of(in.part("trusting period", Checkpoint::readTrust))
                        : Optional.empty());
        in.end("the checkpoint");
        return checkpoint;
    }

    private static Trust readTrust(CanonicalReader in) throws MalformedException {
        return new Trust(Instant.ofEpochMilli(in.u64("time")), Duration.ofMillis(in.u64("trusting period")));
    }
}
