package org.tallystick.consensus.bft;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.ViewId;

/** An epoch's validator set, this node's index in it, and signing. Immutable. */
final class Committee {
    private final Hash chainId;
    private final ValidatorSet validators;
    private final Signer signer;
    private final int self;
    private final Bytes engineFields;
    private final long quorum;
    private final long maxFaulty;
    private final LeaderSchedule leaders;
    private final Function<ViewId, OptionalInt> leaderOverride; // null, except in test tools
    private final Map<NodeId, Integer> byNode = new HashMap<>(); // looked up, never iterated

    Committee(EngineContext context) {
        this(context, null);
    }

    Committee(EngineContext context, Function<ViewId, OptionalInt> leaderOverride) {
        this.leaderOverride = leaderOverride;
        chainId = context.chainId();
        validators = context.validators();
        signer = context.signer().orElse(null);
        self = signer == null ? -1 : validators.indexOf(signer.publicKey()).orElse(-1);
        engineFields = engineFields(validators.epoch());
        quorum = validators.quorum();
        maxFaulty = validators.maxFaulty();
        leaders = new LeaderSchedule(validators);
        for (int i = 0; i < validators.size(); i++) {
            byNode.put(validators.get(i).node(), i);
        }
    }

    /** The engine fields of a header in the given epoch. They omit the view, so that a block can be proposed again. */
    static Bytes engineFields(long epoch) {
        return new CanonicalWriter(16).u64(epoch).toBytes();
    }

    Hash chainId() {
        return chainId;
    }

    long epoch() {
        return validators.epoch();
    }

    int size() {
        return validators.size();
    }

    /** The voting power required for a certificate. */
    long quorum() {
        return quorum;
    }

    /** The maximum faulty voting power tolerated. */
    long maxFaulty() {
        return maxFaulty;
    }

    long power(int validator) {
        return validators.power(validator);
    }

    /** The total voting power of the other validators. */
    long powerOfOthers() {
        return validators.powerOf(validator -> validator != self);
    }

    /** Index of this node's validator, or -1 for an observer. */
    int self() {
        return self;
    }

    boolean isMember() {
        return self >= 0;
    }

    int leader(long view) {
        if (leaderOverride != null && view >= 0) {
            OptionalInt chosen = leaderOverride.apply(ViewId.of(view));
            if (chosen.isPresent()) {
                return chosen.getAsInt();
            }
        }
        return leaders.leader(view);
    }

    LeaderSchedule leaders() {
        return leaders;
    }

    boolean leads(long view) {
        return self >= 0 && leader(view) == self;
    }

    NodeId node(int validator) {
        return validators.get(validator).node();
    }

    /** The index of a node's validator, or -1. */
    int indexOf(NodeId node) {
        return byNode.getOrDefault(node, -1);
    }

    PublicKey key(int validator) {
        return validators.get(validator).key();
    }

    String name(int validator) {
        return validators.get(validator).name();
    }

    ValidatorSet validators() {
        return validators;
    }

    Bytes engineFields() {
        return engineFields;
    }

    /** Signs a vote with this node's key. */
    Vote sign(Subject subject) {
        return new Vote(subject, self, signer.sign(subject.signedMessage(chainId, epoch())));
    }

    /** Signs a report with this node's key. */
    Item.SignedVoteReport sign(Item.VoteReport report) {
        return new Item.SignedVoteReport(report, self, signer.sign(reportMessage(report, self)));
    }

    /** Signs a query for this validator's votes. */
    Item.VoteQuery signQuery(long nonce) {
        return new Item.VoteQuery(self, nonce, signer.sign(queryMessage(self, nonce)));
    }

    SignatureCheck signatureCheck(Item.VoteQuery query) {
        Bytes message = Bytes.wrap(queryMessage(query.validator(), query.nonce()));
        return new SignatureCheck(key(query.validator()), message, query.signature());
    }

    SignatureCheck signatureCheck(Item.SignedVoteReport signed) {
        Bytes message = Bytes.wrap(reportMessage(signed.report(), signed.reporter()));
        return new SignatureCheck(key(signed.reporter()), message, signed.signature());
    }

    SignatureCheck signatureCheck(Item.BarrierReport report) {
        return new SignatureCheck(key(report.reporter()), message(report), report.signature());
    }

    /** The signed message of a report for read barriers. */
    Bytes message(Item.BarrierReport report) {
        CanonicalWriter content = new CanonicalWriter(160).u64(epoch());
        BftMessageCodec.writeReport(content, report);
        return Bytes.wrap(SigningDomain.BARRIER_REPORT.message(chainId, content.toArray()));
    }

    private byte[] queryMessage(int requester, long nonce) {
        CanonicalWriter content =
                new CanonicalWriter(32).u64(epoch()).u16(requester).u64(nonce);
        return SigningDomain.VOTE_QUERY.message(chainId, content.toArray());
    }

    private byte[] reportMessage(Item.VoteReport report, int reporter) {
        CanonicalWriter content = new CanonicalWriter(160).u64(epoch());
        BftMessageCodec.writeReport(content, report);
        return SigningDomain.VOTE_REPORT.message(chainId, content.u16(reporter).toArray());
    }

    /** The signed message of a vote. */
    Bytes message(Subject subject) {
        return Bytes.wrap(subject.signedMessage(chainId, epoch()));
    }

    /** Whether a vote's signature has the length that the validator's scheme requires. */
    boolean hasValidSignatureLength(Vote vote) {
        return vote.signature().size()
                == validators.get(vote.validator()).key().scheme().signatureSize();
    }
}
