package org.tallystick.proof;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Proof.Ancestor;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Rejected;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.support.Experimental;

/**
 * A light client that verifies proofs offline, starting from a trusted genesis or checkpoint.
 *
 * <p>It follows validator set changes from headers and certificates alone: each epoch's last header commits to the next
 * configuration. It follows only {@linkplain #acceptingRecoveries explicitly accepted} recoveries, and lists them in the
 * result.
 *
 * <p>It remembers the last 4,096 blocks that it has verified, and rejects a proof with another block at one of their heights.
 * Copies share this memory, except those that may select another branch: {@link #acceptingRecoveries}, and {@link #movedTo} a
 * block that it has not verified.
 *
 * <p>An isolated proof does not show that it continues the trusted block, so {@code verify} can accept two branches of a fork at
 * different heights. Use a {@link ProofFetcher} wherever proofs can be requested, and {@link #requiringContinuity} for files that
 * were made for this verifier.
 *
 * <p>Thread-safe. To advance, call {@link #movedTo} with a result's {@link Verified#checkpoint() checkpoint}. An
 * attacker with a quorum of an old epoch's keys can forge a branch (a long-range attack), so a rarely used client should start
 * from a recent checkpoint.
 *
 * <p>A {@linkplain Checkpoint#trust() trusting period} enforces this: once it expires, the client rejects every proof. The
 * genesis and checkpoints of a ledger with staking have one.
 */
public final class LightClient {
    /** The maximum time by which an attested block may be ahead of the clock, for a client with a trusting period. */
    public static final Duration MAX_CLOCK_DRIFT = Duration.ofMinutes(10);

    private final Checkpoint trusted;
    private final Function<Parameters, FinalityVerifier> finality;
    private final SignatureVerifier signatures;
    private final Set<Hash> accepted;
    private final InstantSource clock;
    private final boolean requiresContinuity;
    private final VerifiedBlocks verifiedBlocks;

    private LightClient(
            Checkpoint trusted,
            Function<Parameters, FinalityVerifier> finality,
            SignatureVerifier signatures,
            Set<Hash> accepted,
            InstantSource clock,
            boolean requiresContinuity,
            VerifiedBlocks verifiedBlocks) {
        this.verifiedBlocks = verifiedBlocks;
        this.requiresContinuity = requiresContinuity;
        this.clock = Objects.requireNonNull(clock, "clock");
        this.accepted = Set.copyOf(accepted);
        this.trusted = Objects.requireNonNull(trusted, "trusted");
        this.finality = Objects.requireNonNull(finality, "finality");
        this.signatures = Objects.requireNonNull(signatures, "signatures");
    }

    /**
     * Creates a client that trusts a genesis.
     *
     * @param finality supplies the engine's certificate verifier for an epoch's parameters, such as
     *     {@code engine::finalityVerifier}
     */
    public static LightClient of(Genesis genesis, Function<Parameters, FinalityVerifier> finality) {
        return at(Checkpoint.of(genesis), finality);
    }

    /** Creates a client that trusts a checkpoint; otherwise like {@link #of}. */
    public static LightClient at(Checkpoint checkpoint, Function<Parameters, FinalityVerifier> finality) {
        return new LightClient(
                checkpoint,
                finality,
                new Ed25519Verifier(),
                Set.of(),
                SystemRuntime.CLOCK,
                false,
                new VerifiedBlocks());
    }

    /**
     * Returns a copy that also accepts the recoveries with these ids. Obtain ids from the current governors, never from the
     * proof or its sender: replaced recovery keys can still sign a branch of their own epoch.
     */
    public LightClient acceptingRecoveries(Collection<Hash> ids) {
        Set<Hash> all = new HashSet<>(accepted);
        all.addAll(ids);
        return new LightClient(trusted, finality, signatures, all, clock, requiresContinuity, new VerifiedBlocks());
    }

    /** Returns a copy that trusts the given checkpoint instead. */
    public LightClient movedTo(Checkpoint checkpoint) {
        boolean advances = checkpoint.equals(trusted) || verifiedBlocks.contains(checkpoint);
        return new LightClient(
                checkpoint,
                finality,
                signatures,
                accepted,
                clock,
                requiresContinuity,
                advances ? verifiedBlocks : new VerifiedBlocks());
    }

    /**
     * Returns a copy that accepts a proof only if its chain is shown to contain the trusted block, as with
     * {@code ProofRequest.continuing}. A client that also moves to each result's checkpoint never accepts two branches of a fork.
     */
    public LightClient requiringContinuity() {
        return new LightClient(trusted, finality, signatures, accepted, clock, true, verifiedBlocks);
    }

    /** Returns a copy that uses the given signature verifier. */
    public LightClient with(SignatureVerifier verifier) {
        return new LightClient(trusted, finality, verifier, accepted, clock, requiresContinuity, verifiedBlocks);
    }

    /** Returns a copy that uses the given clock. The clock is read only if the checkpoint has a trusting period. */
    public LightClient with(InstantSource time) {
        return new LightClient(trusted, finality, signatures, accepted, time, requiresContinuity, verifiedBlocks);
    }

    /** Returns a copy with a fixed clock, such as the time of the block in which a contract verifies a proof. */
    public LightClient at(Instant now) {
        return with(InstantSource.fixed(now));
    }

    /** The trusted checkpoint. */
    public Checkpoint trusted() {
        return trusted;
    }

    /** Verifies a proof file. Never throws on bad input. Costs about one signature verification per validator per step. */
    public VerificationResult verify(Bytes file) {
        try {
            return verify(Proof.read(file));
        } catch (MalformedException e) {
            return unreadable(e);
        }
    }

    /** Verifies a proof. Never throws on bad input. */
    public VerificationResult verify(Proof proof) {
        return verify(proof, List.of());
    }

    private VerificationResult verify(Proof proof, List<RecoveryNotice> earlier) {
        try {
            return verifyOrThrow(fromTrustedEpoch(proof), earlier);
        } catch (InvalidProofException e) {
            return new Rejected(e.reason, e.getMessage());
        }
    }

    /**
     * Verifies a proof file that may start any number of epochs after the trusted one. The gap is closed with epoch proofs, one
     * in memory at a time. The file must continue the trusted block, and the result's checkpoint is on its branch.
     *
     * @param source untrusted; called on this thread, and only if there is a gap
     * @throws IOException if the source does
     */
    VerificationResult verifyContinuing(Bytes file, EpochProofSource source) throws IOException {
        Proof proof;
        try {
            proof = Proof.read(file);
        } catch (MalformedException e) {
            return unreadable(e);
        }
        // Epoch proofs only supply validators. They are not linked, so their blocks are neither trusted nor remembered.
        LightClient client = withoutMemory(trusted);
        List<RecoveryNotice> recoveries = new ArrayList<>();
        while (client.trusted.config().epoch() < firstEpoch(proof)) {
            VerificationResult result =
                    client.verify(source.since(client.trusted.config().epoch()));
            if (!(result instanceof Verified epochs)) {
                return result;
            } else if (epochs.proof().steps().isEmpty()) {
                break;
            }
            recoveries.addAll(epochs.recoveries());
            Checkpoint reached = epochs.checkpoint();
            client = withoutMemory(new Checkpoint(
                    trusted.chainId(), trusted.height(), trusted.block(), reached.config(), reached.trust()));
        }
        return new LightClient(client.trusted, finality, signatures, accepted, clock, true, verifiedBlocks)
                .verify(proof, recoveries);
    }

    private LightClient withoutMemory(Checkpoint checkpoint) {
        return new LightClient(checkpoint, finality, signatures, accepted, clock, false, new VerifiedBlocks());
    }

    /** Supplies epoch proofs, from a node or a gateway. */
    @FunctionalInterface
    @Experimental
    public interface EpochProofSource {
        /** Returns the proof file for {@code ProofRequest.epochs().since(epoch)}. May block. */
        Bytes since(long epoch) throws IOException;
    }

    private static Rejected unreadable(MalformedException cause) {
        return new Rejected(Reason.UNREADABLE, "not a readable proof: " + cause.getMessage());
    }

    /** Returns the epoch that a proof's first step claims to end; 0 if there is no step. */
    private static long firstEpoch(Proof proof) {
        return proof.steps().isEmpty() ? 0 : proof.steps().get(0).next().epoch() - 1;
    }

    /** Drops the steps before the trusted epoch, so that a proof from genesis also verifies from a later checkpoint. */
    private Proof fromTrustedEpoch(Proof proof) {
        long epoch = trusted.config().epoch();
        List<EpochTransition> steps = proof.steps().stream()
                .dropWhile(step -> step.next().epoch() > 0 && step.next().epoch() <= epoch)
                .toList();
        return new Proof(steps, proof.attested(), proof.certificate(), proof.ancestor(), proof.claims());
    }

    private Verified verifyOrThrow(Proof proof, List<RecoveryNotice> earlier) throws InvalidProofException {
        Optional<Instant> now = trusted.trust().map(trust -> clock.instant());
        if (now.isPresent()) {
            checkTime(proof.attested(), now.get());
        }
        LedgerConfig config = trusted.config();
        long height = config.epoch() == 0 ? 0 : -1;
        require(
                firstEpoch(proof) <= config.epoch()
                        || proof.steps().get(0).last().configHash().equals(ConfigCodec.hash(config)),
                Reason.NOT_FROM_HERE,
                "the proof starts in epoch " + firstEpoch(proof) + ", but epoch " + config.epoch()
                        + " is trusted; use a recent checkpoint, or advance with epoch proofs first");
        List<RecoveryNotice> recoveries = new ArrayList<>(earlier);
        for (EpochTransition step : proof.steps()) {
            if (RecoveryCertificate.isRecoveryBlock(step.last())) {
                recoveries.add(checkRecovery(step, config));
            } else {
                checkAttested(step.last(), step.certificate(), config);
            }
            config = follow(step, config, height);
            height = step.last().height();
        }
        BlockHeader attested = proof.attested();
        Hash hash = checkAttested(attested, proof.certificate(), config);
        require(
                attested.height() > height,
                Reason.BAD_STEP,
                "block " + attested.height() + " is not above the end of the epoch before it, " + height);
        Hash subject = hash;
        if (proof.ancestor().isPresent()) {
            subject = checkAncestor(proof.ancestor().get(), attested);
        }
        ClaimCheck claims = new ClaimCheck(proof);
        for (Claim claim : proof.claims()) {
            claims.check(claim);
        }
        checkContinuity(proof);
        for (RecoveryNotice recovery : recoveries) {
            require(
                    accepted.contains(recovery.id()),
                    Reason.RECOVERY_NOT_ACCEPTED,
                    "the proof depends on the " + recovery.describe()
                            + "; former governors can also sign a recovery, so accept it only if the current governors"
                            + " confirm its id");
        }
        verifiedBlocks.add(proof, hash, subject);
        return new Verified(
                proof,
                hash,
                subject,
                attestors(config, proof.certificate()),
                newer(attested, hash, config, now),
                recoveries);
    }

    /** Expiry depends only on the trusted checkpoint and the clock, because the signers control a proof's timestamps. */
    private void checkTime(BlockHeader attested, Instant now) throws InvalidProofException {
        require(
                !trusted.isExpiredAt(now),
                Reason.EXPIRED,
                "the trusted " + (trusted.height() == 0 ? "genesis" : "checkpoint at block " + trusted.height())
                        + " expired at " + trusted.expiry().orElseThrow() + ", and its validators may have unbonded;"
                        + " take a recent checkpoint from your own node or a member that you trust");
        require(
                attested.timestamp() <= now.plus(MAX_CLOCK_DRIFT).toEpochMilli(),
                Reason.FROM_THE_FUTURE,
                "block " + attested.height() + " is dated " + Instant.ofEpochMilli(attested.timestamp())
                        + ", but it is " + now + " here; check this clock");
    }

    /** The new trusting period starts at the block timestamp, capped at the current time. */
    private Checkpoint newer(BlockHeader attested, Hash hash, LedgerConfig config, Optional<Instant> now) {
        if (attested.height() <= trusted.height()) {
            return trusted;
        }
        Optional<Checkpoint.Trust> renewed = trusted.trust().map(trust -> {
            long since = Math.min(attested.timestamp(), now.orElseThrow().toEpochMilli());
            return new Checkpoint.Trust(Instant.ofEpochMilli(since), trust.period());
        });
        return new Checkpoint(trusted.chainId(), attested.height(), hash, config, renewed);
    }

    /** Checks that the block is final and belongs to this ledger and epoch; returns its hash. */
    private Hash checkAttested(BlockHeader header, Bytes certificate, LedgerConfig config)
            throws InvalidProofException {
        Hash hash = HeaderCodec.hash(header);
        checkBelongs(header, config);
        require(
                !RecoveryCertificate.isRecoveryBlock(header),
                Reason.BAD_CERTIFICATE,
                "block " + header.height() + " is a recovery block, which validators do not certify; use a later one");
        ValidatorSet validators = config.validators();
        FinalityVerifier judge = finality.apply(config.parameters());
        require(
                judge.supportsLightClients(),
                Reason.BAD_CERTIFICATE,
                "this ledger's consensus engine does not support light clients");
        require(
                judge.isFinal(trusted.chainId(), validators, header, hash, certificate, signatures),
                Reason.BAD_CERTIFICATE,
                "the certificate does not show that block " + header.height() + ", " + hash
                        + ", is final: the header or certificate was modified, or too few validators of epoch "
                        + config.epoch() + " have signed it");
        checkAgainstTrusted(header.height(), hash);
        return hash;
    }

    private void checkBelongs(BlockHeader header, LedgerConfig config) throws InvalidProofException {
        require(
                header.chainId().equals(trusted.chainId()),
                Reason.OTHER_LEDGER,
                "the proof is about the ledger " + header.chainId() + ", not " + trusted.chainId());
        require(
                header.configHash().equals(ConfigCodec.hash(config)),
                Reason.NOT_FROM_HERE,
                "block " + header.height() + " belongs to another configuration than the one trusted for it, of epoch "
                        + config.epoch() + "; a proof must lead there from what is trusted, epoch "
                        + trusted.config().epoch());
    }

    /**
     * Verifies a recovery. The epoch's governors sign the base block and what follows it; the rest of the header is attested by
     * the validators that build on it.
     */
    private RecoveryNotice checkRecovery(EpochTransition step, LedgerConfig config) throws InvalidProofException {
        BlockHeader header = step.last();
        checkBelongs(header, config);
        require(
                config.governance().isPresent(),
                Reason.BAD_CERTIFICATE,
                "block " + header.height() + " is a governance recovery, but this ledger has no governors");
        Governance governance = config.governance().orElseThrow();
        RecoveryCertificate certificate = read(step);
        RecoveryStatement statement = certificate.statement();
        boolean same = statement.height() == header.height() - 1
                && statement.block().equals(header.parent())
                && statement.timestamp() == header.timestamp()
                && statement.config().equals(step.next());
        require(
                same && certificate.isValid(trusted.chainId(), governance, signatures),
                Reason.BAD_CERTIFICATE,
                "the certificate does not prove a governance recovery with block " + header.height());
        boolean above = config.epoch() != trusted.config().epoch()
                || trusted.height() < statement.height()
                || (trusted.height() == statement.height()
                        && (trusted.block().equals(Hash.ZERO) || trusted.block().equals(statement.block())));
        require(
                above,
                Reason.CONTRADICTION,
                "the governors recovered the ledger from block " + statement.height() + " " + statement.block()
                        + ", but block " + trusted.height() + " " + trusted.block() + " is trusted");
        return RecoveryNotice.of(trusted.chainId(), certificate, governance);
    }

    private static RecoveryCertificate read(EpochTransition step) throws InvalidProofException {
        try {
            return RecoveryCertificate.decode(step.certificate());
        } catch (MalformedException e) {
            throw new InvalidProofException(
                    Reason.BAD_CERTIFICATE,
                    "there is no valid recovery certificate for block "
                            + step.last().height());
        }
    }

    private void checkContinuity(Proof proof) throws InvalidProofException {
        Optional<Hash> shown = proof.blockAt(trusted.height());
        if (shown.isPresent()) {
            checkAgainstTrusted(trusted.height(), shown.get());
        }
        require(
                !requiresContinuity || shown.isPresent() || trusted.height() == 0,
                Reason.NOT_LINKED,
                "the proof does not show that it continues the trusted block; request it with a link to height "
                        + trusted.height());
    }

    private void checkAgainstTrusted(long height, Hash hash) throws InvalidProofException {
        boolean same = trusted.block().equals(Hash.ZERO) || trusted.block().equals(hash);
        require(
                same || height != trusted.height(),
                Reason.CONTRADICTION,
                "two blocks are attested at height " + height + ": " + hash + " by this proof, and " + trusted.block()
                        + ", which is trusted; keep both as evidence of equivocation");
    }

    /** Returns the configuration that takes effect after an epoch's attested last block. */
    private LedgerConfig follow(EpochTransition step, LedgerConfig before, long above) throws InvalidProofException {
        BlockHeader last = step.last();
        LedgerConfig next = step.next();
        require(
                last.height() > above,
                Reason.BAD_STEP,
                "the end of epoch " + before.epoch() + ", block " + last.height() + ", is not above block " + above);
        require(
                before.epoch() != trusted.config().epoch() || last.height() >= trusted.height(),
                Reason.CONTRADICTION,
                "epoch " + before.epoch() + " ended with block " + last.height() + " by this proof, but block "
                        + trusted.height() + " of it is trusted");
        require(
                last.nextConfigHash().equals(ConfigCodec.hash(next)),
                Reason.BAD_STEP,
                "block " + last.height() + " does not name the validators and parameters given for the epoch after "
                        + before.epoch());
        require(
                next.epoch() == before.epoch() + 1,
                Reason.BAD_STEP,
                "the epoch after " + before.epoch() + " is not " + next.epoch());
        return next;
    }

    private static Hash checkAncestor(Ancestor ancestor, BlockHeader attested) throws InvalidProofException {
        Hash hash = HeaderCodec.hash(ancestor.header());
        require(
                ClaimCheck.isAncestor(hash, ancestor, attested),
                Reason.BAD_ANCESTOR,
                "block " + ancestor.header().height() + ", " + hash + ", is not proven to be an ancestor of block "
                        + attested.height());
        return hash;
    }

    private List<Validator> attestors(LedgerConfig config, Bytes certificate) {
        return finality.apply(config.parameters()).signers(trusted.chainId(), config.validators(), certificate).stream()
                .map(config.validators()::get)
                .toList();
    }

    static void require(boolean condition, Reason reason, String otherwise) throws InvalidProofException {
        if (!condition) {
            throw new InvalidProofException(reason, otherwise);
        }
    }

    /** Aborts verification; never escapes this package. */
    static final class InvalidProofException extends Exception {
        private static final long serialVersionUID = 1L;

        private final Reason reason;

        InvalidProofException(Reason reason, String message) {
            super(message, null, false, false);
            this.reason = reason;
        }
    }
}
