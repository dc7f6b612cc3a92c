package org.tallystick.proof;

import static org.tallystick.proof.ProofCheck.require;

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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.ProofCheck.InvalidProofException;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Rejected;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.support.Experimental;

/**
 * A light client that verifies proofs offline, starting from a trust file, a genesis or a checkpoint.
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
    private final Options options;
    private final VerifiedBlocks verifiedBlocks;

    /** Never changed once a client has it. */
    private static final class Options {
        private final Function<Parameters, FinalityVerifier> finality;
        private SignatureVerifier signatures = new Ed25519Verifier();
        private Set<Hash> recoveries = Set.of();
        private InstantSource clock = SystemRuntime.CLOCK;
        private Optional<Checkpoint> genesis = Optional.empty(); // for proofs from before the checkpoint's epoch
        private LongFunction<Optional<Hash>> chain = height -> Optional.empty();
        private boolean requiresContinuity;
        private boolean refusesOneSigner;
        private boolean acceptsUnlinkedHistory;

        Options(Function<Parameters, FinalityVerifier> finality) {
            this.finality = Objects.requireNonNull(finality, "finality");
        }

        Options with(Consumer<Options> change) {
            Options copy = new Options(finality);
            copy.signatures = signatures;
            copy.recoveries = recoveries;
            copy.clock = clock;
            copy.genesis = genesis;
            copy.chain = chain;
            copy.requiresContinuity = requiresContinuity;
            copy.refusesOneSigner = refusesOneSigner;
            copy.acceptsUnlinkedHistory = acceptsUnlinkedHistory;
            change.accept(copy);
            return copy;
        }
    }

    private LightClient(Checkpoint trusted, Options options, VerifiedBlocks verifiedBlocks) {
        this.trusted = Objects.requireNonNull(trusted, "trusted");
        this.options = options;
        this.verifiedBlocks = verifiedBlocks;
    }

    private LightClient changing(Consumer<Options> change) {
        return new LightClient(trusted, options.with(change), verifiedBlocks);
    }

    /**
     * Creates a client that trusts a genesis. If that has a single validator, the client rejects every proof as
     * {@link Reason#ONE_SIGNER}; use a trust file instead, or {@link #acceptingOneSigner}.
     *
     * @param finality supplies the engine's certificate verifier for an epoch's parameters, such as
     *     {@code engine::finalityVerifier}
     */
    public static LightClient of(Genesis genesis, Function<Parameters, FinalityVerifier> finality) {
        return at(Checkpoint.of(genesis), finality).changing(changed -> changed.refusesOneSigner = true);
    }

    /**
     * Creates a client that trusts a checkpoint, and the genesis for proofs from before the checkpoint's epoch. This is what
     * {@link org.tallystick.api.TrustFile#lightClient} returns.
     *
     * @throws IllegalArgumentException if the checkpoint belongs to another ledger
     */
    @Experimental
    public static LightClient of(
            Genesis genesis, Checkpoint checkpoint, Function<Parameters, FinalityVerifier> finality) {
        LightClient first = of(genesis, finality);
        if (!checkpoint.chainId().equals(first.trusted.chainId())) {
            throw new IllegalArgumentException("the checkpoint belongs to another ledger, " + checkpoint.chainId());
        }
        return first.movedTo(checkpoint).changing(changed -> changed.genesis = Optional.of(first.trusted));
    }

    /** Creates a client that trusts only a checkpoint, and so no proof from an earlier epoch; otherwise like {@link #of}. */
    public static LightClient at(Checkpoint checkpoint, Function<Parameters, FinalityVerifier> finality) {
        return new LightClient(checkpoint, new Options(finality), new VerifiedBlocks());
    }

    /**
     * Returns a copy that also accepts the recoveries with these ids. Obtain ids from the current governors, never from the
     * proof or its sender: replaced recovery keys can still sign a branch of their own epoch.
     */
    public LightClient acceptingRecoveries(Collection<Hash> ids) {
        Set<Hash> all = new HashSet<>(options.recoveries);
        all.addAll(ids);
        return new LightClient(
                trusted, options.with(changed -> changed.recoveries = Set.copyOf(all)), new VerifiedBlocks());
    }

    /**
     * Returns a copy that accepts a proof which rests on the single validator of the genesis. The holder of that key can sign any
     * history, even after the ledger has gained other validators.
     */
    public LightClient acceptingOneSigner() {
        return changing(changed -> changed.refusesOneSigner = false);
    }

    /**
     * Returns a copy that accepts a proof of history without a link to the trusted block. Such a proof does not show that
     * anything is unchanged, unless the caller compares its root with one that it has kept, as in an anchor.
     */
    public LightClient acceptingUnlinkedHistory() {
        return changing(changed -> changed.acceptsUnlinkedHistory = true);
    }

    /**
     * Returns a copy for a verifier that has the chain. A proof of one of its blocks counts as linked, and a proof of another
     * block at such a height is rejected.
     *
     * @param blocks returns the hash of the final block at a height, if it is known; called on the verifying thread
     */
    @Experimental
    public LightClient knowing(LongFunction<Optional<Hash>> blocks) {
        return changing(changed -> changed.chain = Objects.requireNonNull(blocks, "blocks"));
    }

    /** Returns a copy that trusts the given checkpoint instead. */
    public LightClient movedTo(Checkpoint checkpoint) {
        boolean advances = checkpoint.equals(trusted) || verifiedBlocks.contains(checkpoint);
        return new LightClient(checkpoint, options, advances ? verifiedBlocks : new VerifiedBlocks());
    }

    /**
     * Returns a copy that accepts a proof only if its chain is shown to contain the trusted block, as with
     * {@code ProofRequest.continuing}. A client that also moves to each result's checkpoint never accepts two branches of a fork.
     */
    public LightClient requiringContinuity() {
        return changing(changed -> changed.requiresContinuity = true);
    }

    /** Returns a copy that uses the given signature verifier. */
    public LightClient with(SignatureVerifier verifier) {
        return changing(changed -> changed.signatures = Objects.requireNonNull(verifier, "signatures"));
    }

    /** Returns a copy that uses the given clock. The clock is read only if the checkpoint has a trusting period. */
    public LightClient with(InstantSource time) {
        return changing(changed -> changed.clock = Objects.requireNonNull(time, "clock"));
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
            Verified verified = isBeforeTrustedEpoch(proof)
                    ? verifyFromGenesis(proof)
                    : checkFrom(trusted, options.requiresContinuity).verify(proof, earlier);
            if (!isKnown(proof.attested())) {
                requireLinkedHistory(verified);
                requireSeveralSigners(trusted);
            }
            verifiedBlocks.add(verified.proof(), verified.attested(), verified.subject());
            return verified;
        } catch (InvalidProofException e) {
            return new Rejected(e.reason(), e.getMessage());
        }
    }

    private ProofCheck checkFrom(Checkpoint start, boolean requiresContinuity) {
        return new ProofCheck(
                start, options.finality, options.signatures, options.recoveries, options.clock, requiresContinuity);
    }

    /** Whether the genesis is trusted too, and the proof reaches neither the checkpoint's configuration nor a later one. */
    private boolean isBeforeTrustedEpoch(Proof proof) {
        long epoch = trusted.config().epoch();
        return options.genesis.isPresent()
                && epoch > 0
                && proof.steps().stream().noneMatch(step -> step.next().epoch() > epoch)
                && !proof.attested().configHash().equals(ConfigCodec.hash(trusted.config()));
    }

    private Verified verifyFromGenesis(Proof proof) throws InvalidProofException {
        Checkpoint genesis = options.genesis.orElseThrow();
        BlockHeader attested = proof.attested();
        BlockHeader first =
                proof.steps().isEmpty() ? attested : proof.steps().get(0).last();
        require(
                !first.chainId().equals(genesis.chainId())
                        || first.configHash().equals(ConfigCodec.hash(genesis.config())),
                Reason.NOT_FROM_HERE,
                "the proof starts neither at the genesis nor in the trusted epoch "
                        + trusted.config().epoch() + "; request a new one");
        boolean isKnown = isKnown(attested);
        // A known block needs no signer to be honest still, so the genesis need not be recent.
        Checkpoint start = isKnown ? new Checkpoint(genesis.chainId(), 0, Hash.ZERO, genesis.config()) : genesis;
        Verified verified = checkFrom(start, false).verify(proof, List.of());
        LedgerConfig attesting = verified.checkpoint().config();
        if (!isKnown) {
            require(
                    attested.height() < trusted.height()
                            && attesting.epoch() < trusted.config().epoch(),
                    Reason.CONTRADICTION,
                    "block " + attested.height() + " is attested in an epoch " + attesting.epoch()
                            + " that does not lead to the trusted block " + trusted.height() + " of epoch "
                            + trusted.config().epoch() + "; former validators have signed another history");
            require(!options.requiresContinuity, Reason.NOT_LINKED, ProofCheck.notLinked(trusted));
            if (!hasTrustedValidators(attesting.validators())) {
                requireSeveralSigners(genesis);
            }
        }
        return new Verified(
                verified.proof(),
                verified.attested(),
                verified.subject(),
                verified.attestors(),
                trusted,
                verified.recoveries());
    }

    private boolean hasTrustedValidators(ValidatorSet attesting) {
        ValidatorSet current = trusted.config().validators();
        return new ValidatorSet(current.epoch(), attesting.validators(), attesting.powers()).equals(current);
    }

    /** Whether a block is known to be final without its certificate. Rejects one that the verifier's own chain contradicts. */
    private boolean isKnown(BlockHeader header) throws InvalidProofException {
        Optional<Hash> known =
                header.height() == trusted.height() && !trusted.block().equals(Hash.ZERO)
                        ? Optional.of(trusted.block())
                        : options.chain.apply(header.height());
        if (known.isEmpty() || !header.chainId().equals(trusted.chainId())) {
            return false;
        }
        Hash hash = HeaderCodec.hash(header);
        require(
                hash.equals(known.get()),
                Reason.CONTRADICTION,
                ProofCheck.twoBlocks(header.height(), hash, known.get()));
        return true;
    }

    /** A proof of history is consistent with itself on any branch. Only a link ties it to what the verifier has seen. */
    private void requireLinkedHistory(Verified verified) throws InvalidProofException {
        require(
                options.acceptsUnlinkedHistory
                        || trusted.height() == 0
                        || verified.isLinkedTo(trusted)
                        || verified.proof().claims().stream().noneMatch(Claim.Continues.class::isInstance),
                Reason.NOT_LINKED,
                "the proof does not show that the history is unchanged since the trusted block; request the history of"
                        + " height " + trusted.height());
    }

    private void requireSeveralSigners(Checkpoint start) throws InvalidProofException {
        ValidatorSet validators = start.config().validators();
        if (options.refusesOneSigner && start.block().equals(Hash.ZERO) && validators.size() == 1) {
            throw new InvalidProofException(
                    Reason.ONE_SIGNER,
                    "the proof rests on " + validators.get(0).name() + " alone, the only validator of the genesis, "
                            + (start.equals(trusted)
                                    ? "which does not show whether the ledger has gained others; verify it with a"
                                            + " member's current trust file, trust.json (TrustFile.lightClient)"
                                    : "and the ledger has other validators now; request a new proof")
                            + ", or rely on that one key with LightClient.acceptingOneSigner()");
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
        while (client.trusted.config().epoch() < ProofCheck.firstEpoch(proof)) {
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
        return new LightClient(client.trusted, options, verifiedBlocks)
                .requiringContinuity()
                .verify(proof, recoveries);
    }

    private LightClient withoutMemory(Checkpoint checkpoint) {
        return new LightClient(
                checkpoint, options.with(changed -> changed.requiresContinuity = false), new VerifiedBlocks());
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
}
