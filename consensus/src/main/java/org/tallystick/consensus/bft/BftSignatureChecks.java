package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/**
 * Submits signatures to the node for verification and tracks the pending requests. In-flight checks are limited per sender and
 * per claimed validator, so forged votes cannot crowd out those from the validator's own node.
 */
final class BftSignatureChecks {
    private interface Done {
        void done(boolean valid);
    }

    /** Receives the result of a check. */
    interface Outcome {
        void decided(boolean valid);
    }

    private final Committee committee;
    private final BftEffects out;
    private final Map<Long, Done> open = new HashMap<>();
    private final NodeId[] cachedNodeIds; // the last id instance seen per validator, for a fast identity comparison
    private final Subject[] subjects = new Subject[VoteKind.values().length]; // of the last votes of each kind,
    private final Bytes[] messages = new Bytes[VoteKind.values().length]; // and their signed messages
    private final int[] direct;
    private final int[] relayed;
    private final Map<NodeId, Integer> certificates = new HashMap<>();
    private final LongSupplier requests;

    BftSignatureChecks(Committee committee, BftEffects out, LongSupplier requests) {
        this.requests = requests;
        this.committee = committee;
        this.out = out;
        cachedNodeIds = new NodeId[committee.size()];
        direct = new int[committee.size()];
        relayed = new int[committee.size()];
    }

    /** Submits one vote. Returns false if too many checks are in flight, or the signature is malformed. */
    boolean check(Vote vote, NodeId from, Outcome outcome) {
        int validator = vote.validator();
        boolean own = isNodeOf(validator, from);
        int[] counts = own ? direct : relayed;
        if (!committee.hasValidSignatureLength(vote)
                || counts[validator] >= (own ? Limits.MAX_DIRECT_CHECKS : Limits.MAX_RELAYED_CHECKS)) {
            return false;
        }
        counts[validator]++;
        submit(List.of(checkOf(vote)), valid -> {
            counts[validator]--;
            outcome.decided(valid);
        });
        return true;
    }

    /** Submits several votes of one certificate as a batch. */
    boolean check(List<Vote> votes, NodeId from, Outcome outcome) {
        if (!hasCapacity(from) || !votes.stream().allMatch(committee::hasValidSignatureLength)) {
            return false;
        }
        List<SignatureCheck> checks = new ArrayList<>(votes.size());
        votes.forEach(vote -> checks.add(checkOf(vote)));
        submitFor(from, checks, outcome);
        return true;
    }

    /** Submits a signature that is not a vote, unless it is malformed. It shares its sender's limit with certificates. */
    void check(SignatureCheck check, NodeId from, Outcome outcome) {
        if (hasCapacity(from)
                && check.signature().size() == check.key().scheme().signatureSize()) {
            submitFor(from, List.of(check), outcome);
        }
    }

    private boolean hasCapacity(NodeId from) {
        int limit = committee.indexOf(from) >= 0 ? Limits.MAX_CERTIFICATE_CHECKS : 1;
        return certificates.getOrDefault(from, 0) < limit && certificates.size() < Limits.MAX_SENDERS;
    }

    private void submitFor(NodeId from, List<SignatureCheck> checks, Outcome outcome) {
        certificates.merge(from, 1, Integer::sum);
        submit(checks, valid -> {
            certificates.computeIfPresent(from, (node, count) -> count == 1 ? null : count - 1);
            outcome.decided(valid);
        });
    }

    /** Handles the result of a request; unknown requests are ignored. */
    void onResult(long request, boolean allValid) {
        Done done = open.remove(request);
        if (done != null) {
            done.done(allValid);
        }
    }

    @SuppressWarnings("ReferenceEquality") // falls back to equals
    private boolean isNodeOf(int validator, NodeId node) {
        if (cachedNodeIds[validator] == node) { // fast path
            return true;
        }
        boolean same = committee.node(validator).equals(node);
        if (same) {
            cachedNodeIds[validator] = node;
        }
        return same;
    }

    /** Builds the signature check for a vote. Votes in a view share a subject, so the signed message is cached. */
    private SignatureCheck checkOf(Vote vote) {
        int kind = vote.kind().ordinal();
        if (!vote.subject().equals(subjects[kind])) {
            subjects[kind] = vote.subject();
            messages[kind] = committee.message(vote.subject());
        }
        return new SignatureCheck(committee.key(vote.validator()), messages[kind], vote.signature());
    }

    private void submit(List<SignatureCheck> checks, Done done) {
        long request = requests.getAsLong();
        open.put(request, done);
        out.emit(new Effect.Verify(request, checks));
    }
}
