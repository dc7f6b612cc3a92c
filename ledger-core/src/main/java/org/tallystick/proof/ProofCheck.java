package org.tallystick.proof;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Proof.Ancestor;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.FinalityVerifier;

/** Verifies a proof from one checkpoint: its epoch transitions, its certificate and its claims. */
record ProofCheck(
        Checkpoint trusted,
        Function<Parameters, FinalityVerifier> finality,
        SignatureVerifier signatures,
        Set<Hash> accepted,
        InstantSource clock,
        boolean requiresContinuity) {
    /** Returns the epoch that a proof's first step claims to end; 0 if there is no step. */
    static long firstEpoch(Proof proof) {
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

    /**
     * Verifies a proof.
     *
     * @param earlier the recoveries that lie between the caller's checkpoint and this one
     */
    Verified verify(Proof whole, List<RecoveryNotice> earlier) throws InvalidProofException {
        Proof proof = fromTrustedEpoch(whole);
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
                attested.timestamp() <= now.plus(LightClient.MAX_CLOCK_DRIFT).toEpochMilli(),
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
                notLinked(trusted));
    }

    static String notLinked(Checkpoint trusted) {
        return "the proof does not show that it continues the trusted block; request it with a link to height "
                + trusted.height();
    }

    private void checkAgainstTrusted(long height, Hash hash) throws InvalidProofException {
        boolean same = trusted.block().equals(Hash.ZERO) || trusted.block().equals(hash);
        require(same || height != trusted.height(), Reason.CONTRADICTION, twoBlocks(height, hash, trusted.block()));
    }

    static String twoBlocks(long height, Hash proven, Hash trusted) {
        return "two blocks are attested at height " + height + ": " + proven + " by this proof, and " + trusted
                + ", which is trusted; keep both as evidence of equivocation";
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

        Reason reason() {
            return reason;
        }
    }
}
