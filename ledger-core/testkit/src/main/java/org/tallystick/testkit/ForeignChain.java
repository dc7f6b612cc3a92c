package org.tallystick.testkit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.Proof;

/** The headers and epochs of a {@link ForeignLedger}. Not thread-safe. */
final class ForeignChain {
    private static final int VALIDATORS = 4;
    private static final MockSigner RECOVERY_KEY = MockSigner.numbered(-1);

    private final Hash chainId;
    private final String branch; // distinguishes a fork's keys and blocks
    private final List<BlockHeader> headers = new ArrayList<>();
    private final List<EpochTransition> steps = new ArrayList<>();
    private LedgerConfig config;

    ForeignChain(String name, Instant time) {
        this.chainId = Sha256.hash(Bytes.utf8("foreign ledger " + name));
        this.branch = name;
        this.config = new LedgerConfig(new ValidatorSet(0, validators(0)), Parameters.DEFAULT)
                .with(new Governance(
                        List.of(new Governor("chair", new AccountId(chainId), RECOVERY_KEY.publicKey())), 1, 1));
        add(time, Hash.ZERO, Hash.ZERO);
    }

    /** Creates a fork of a chain. */
    ForeignChain(ForeignChain original) {
        this.chainId = original.chainId;
        this.branch = original.branch + " forked at " + original.nextHeight();
        this.config = original.config;
        headers.addAll(original.headers);
        steps.addAll(original.steps);
    }

    private List<Validator> validators(long epoch) {
        return IntStream.range(0, VALIDATORS)
                .mapToObj(number -> {
                    long seed = 2L * (branch + "/" + epoch + "/" + number).hashCode();
                    NodeId node = new NodeId(MockSigner.numbered(seed + 1).publicKey());
                    return new Validator(
                            "v" + (number + 2), MockSigner.numbered(seed).publicKey(), node);
                })
                .toList();
    }

    Hash chainId() {
        return chainId;
    }

    long nextHeight() {
        return headers.size();
    }

    /** Returns a value that is unique across all blocks and branches. */
    Hash nextTransactionId() {
        return Sha256.hash(Bytes.utf8(branch + " transaction " + nextHeight()));
    }

    Checkpoint checkpoint() {
        return new Checkpoint(chainId, head().height(), HeaderCodec.hash(head()), config);
    }

    private BlockHeader head() {
        return headers.get(headers.size() - 1);
    }

    /** Adds a block with one transaction. */
    void add(Instant time, Hash receiptRoot, Hash stateRoot) {
        add(time, receiptRoot, stateRoot, config, Bytes.EMPTY);
    }

    /** Adds the last block of an epoch; the next epoch has an entirely new validator set. */
    void endEpoch(Instant time) {
        LedgerConfig next = config.next(validators(config.epoch() + 1));
        add(time, Hash.ZERO, Hash.ZERO, next, Bytes.EMPTY);
        steps.add(
                new EpochTransition(head(), MockFinality.certify(config.validators(), HeaderCodec.hash(head())), next));
        config = next;
    }

    /** Like {@link #endEpoch}, but the governor signs the block. The new validators then add another block. */
    void recover(Instant time) {
        LedgerConfig next = config.next(validators(config.epoch() + 1));
        add(time, Hash.ZERO, Hash.ZERO, next, RecoveryCertificate.mark());
        RecoveryStatement statement =
                new RecoveryStatement(head().height() - 1, head().parent(), head().timestamp(), next);
        RecoveryCertificate certificate =
                RecoveryCertificate.of(statement, List.of(RecoveryCertificate.sign(statement, chainId, RECOVERY_KEY)));
        steps.add(new EpochTransition(head(), certificate.encode(), next));
        config = next;
        add(time, Hash.ZERO, Hash.ZERO);
    }

    private void add(Instant time, Hash receiptRoot, Hash stateRoot, LedgerConfig next, Bytes engineFields) {
        boolean isFirst = headers.isEmpty();
        headers.add(new BlockHeader(
                chainId,
                nextHeight(),
                isFirst ? Hash.ZERO : HeaderCodec.hash(head()),
                isFirst ? time.toEpochMilli() : Math.max(time.toEpochMilli(), head().timestamp() + 1),
                config.validators().get(0).key(),
                1,
                nextTransactionId(),
                receiptRoot,
                stateRoot,
                MerkleTree.root(history(headers.size())),
                ConfigCodec.hash(config),
                ConfigCodec.hash(next),
                engineFields));
    }

    private List<Hash> history(int size) {
        return headers.stream()
                .limit(size)
                .map(header -> MerkleTree.leafHash(HeaderCodec.hash(header).toBytes()))
                .toList();
    }

    /**
     * Proves claims about a block, attested by the latest block, for a client in the given epoch and at the given height. It also
     * links the most recent blocks above that height, so that a test can submit several proofs in any order.
     */
    Proof prove(long height, List<Claim> claims, long sinceEpoch, long knownHeight) {
        BlockHeader attested = head();
        List<Hash> history = history(headers.size() - 1);
        List<Claim> linked = new ArrayList<>(claims);
        for (int at = 1; at < history.size(); at++) {
            if (at == knownHeight || (at > knownHeight && at >= history.size() - ProofRequest.MAX_LINKS)) {
                linked.add(new Claim.Link(at, HeaderCodec.hash(headers.get(at)), MerkleProofs.inclusion(history, at)));
            }
        }
        List<EpochTransition> since = steps.stream()
                .filter(step -> step.next().epoch() > sinceEpoch && step.last().height() < attested.height())
                .toList();
        Bytes certificate = attested.configHash().equals(attested.nextConfigHash())
                ? MockFinality.certify(config.validators(), HeaderCodec.hash(attested))
                : steps.get(steps.size() - 1).certificate();
        Optional<Proof.Ancestor> ancestor = Optional.of((int) height)
                .filter(index -> index < attested.height())
                .map(index -> new Proof.Ancestor(headers.get(index), MerkleProofs.inclusion(history, index)));
        return new Proof(since, attested, certificate, ancestor, linked);
    }
}
