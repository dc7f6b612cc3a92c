package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.SimCrypto;

/** The steps of the honest nodes in one epoch, and their text in the format of {@code consensus/model/trace.pml}. */
final class BftEpochTrace {
    private record Proposal(long view, Hash block) {}

    private record KnownVote(int machine, Subject subject, int validator) {}

    /** One signing of a vote. A crash loses it only if it is not in the journal, and no other node ever receives it. */
    private static final class Signing {
        private boolean isReceived;
    }

    private final Hash chainId;
    private final ValidatorSet validators;
    private final LeaderSchedule leaderSchedule;
    private final BftMessageCodec codec;
    private final Map<Hash, BlockHeader> headers = new LinkedHashMap<>();
    private final Map<Hash, Integer> blockNumbers = new HashMap<>();
    private final Set<Proposal> proposals = new LinkedHashSet<>();
    private final Map<Proposal, Integer> proposalNumbers = new HashMap<>();
    private final Map<Integer, Integer> validatorOfMachine = new LinkedHashMap<>();
    private final Set<KnownVote> knownVotes = new HashSet<>();
    private final Map<Vote, Boolean> signatures = new HashMap<>(); // whether each is valid
    private final Map<Vote, Signing> latestSignings = new HashMap<>();
    private final Map<Integer, List<Vote>> votesSinceStart = new HashMap<>();
    private final List<Supplier<String>> steps =
            new ArrayList<>(); // null for no line; the numbers are known only at the end
    private long lastView; // the highest in which an honest node voted or decided

    /** Starts an epoch on its base block: the genesis, or the previous boundary. */
    BftEpochTrace(Hash chainId, ValidatorSet validators, Hash base) {
        this.chainId = chainId;
        this.validators = validators;
        leaderSchedule = new LeaderSchedule(validators);
        codec = new BftMessageCodec(chainId, validators.epoch(), validators.size());
        blockNumbers.put(base, 0);
        proposals.add(new Proposal(0, base));
    }

    /** Records the correctly signed votes of a message, including those in proposals and certificates. */
    void receive(int machine, Bytes message) {
        for (Vote vote : votes(decode(message))) {
            if (!signatures.computeIfAbsent(vote, this::isSigned)) {
                continue;
            }
            learn(machine, vote);
            Signing signing = latestSignings.get(vote);
            if (signing != null) {
                signing.isReceived = true;
            }
        }
    }

    /** Records a new vote. The engine broadcasts each one once without the repeat flag, as a vote or as a proposal. */
    void broadcast(int machine, Bytes message) {
        Envelope envelope = decode(message);
        if (envelope.repeat() || envelope.items().get(0) instanceof Certificate) {
            return;
        }
        for (Vote vote : votes(envelope)) {
            lastView = Math.max(lastView, vote.view());
            validatorOfMachine.put(machine, vote.validator());
            latestSignings.put(vote, new Signing());
            votesSinceStart.computeIfAbsent(machine, key -> new ArrayList<>()).add(vote);
            steps.add(() -> line(name(vote.kind()), machine, number(vote.subject()), 0));
            learn(machine, vote);
        }
    }

    /** Records that an engine has declared the block of a certificate final. */
    void decide(int machine, Bytes certificate) {
        Subject subject = BftFinalityVerifier.read(codec, certificate).subject();
        lastView = Math.max(lastView, subject.view());
        proposals.add(new Proposal(subject.view(), subject.block()));
        steps.add(() -> line("final", machine, number(subject), 0));
    }

    void commit(int machine, BlockHeader header, Hash hash) {
        headers.put(hash, header);
        steps.add(() -> line("commit", machine, number(hash), 0));
    }

    /** Records a start with the given envelopes in the journal, and the votes that the crash before it lost. */
    void restart(int machine, List<Bytes> journal) {
        steps.add(() -> line("restart", machine, 0, 0));
        Set<Vote> journaled = new HashSet<>();
        journal.forEach(envelope -> journaled.addAll(votes(decode(envelope))));
        for (Vote vote : votesSinceStart.getOrDefault(machine, List.of())) {
            Signing signing = latestSignings.get(vote);
            if (!journaled.contains(vote)) {
                steps.add(() -> signing.isReceived
                        ? null
                        : line("lose", machine, vote.view(), vote.kind().tag()));
            }
        }
        votesSinceStart.remove(machine);
    }

    /** The declarations, followed by the steps in the order of the simulation. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < validators.size(); i++) {
            lines.add(line("validator", i, validators.power(i), 0));
        }
        validatorOfMachine.forEach((machine, validator) -> lines.add(line("node", machine, validator, 0)));
        List<Proposal> sorted = proposals.stream()
                .filter(proposal -> proposal.view() <= lastView)
                .sorted(Comparator.comparingLong(Proposal::view))
                .toList();
        int next = 0;
        for (long view = 0; view <= lastView + 1; view++) {
            lines.add(line("view", view, leaderSchedule.leader(view), next));
            for (; next < sorted.size() && sorted.get(next).view() == view; next++) {
                proposalNumbers.put(sorted.get(next), next);
                lines.add(line("proposal", next, view, number(sorted.get(next).block())));
            }
        }
        headers.forEach((hash, header) -> {
            if (number(hash) > 0) {
                lines.add(
                        line("block", number(hash), number(header.parent()), BftBlockTree.isBoundary(header) ? 1 : 0));
            }
        });
        steps.stream().map(Supplier::get).filter(line -> line != null).forEach(lines::add);
        return lines;
    }

    /** Votes above the last view, which a Byzantine validator may sign for any view, justify no step and are left out. */
    private void learn(int machine, Vote vote) {
        Subject subject = vote.subject();
        if (!knownVotes.add(new KnownVote(machine, subject, vote.validator()))) {
            return;
        }
        if (vote.kind() != VoteKind.NULLIFY) {
            proposals.add(new Proposal(vote.view(), subject.block()));
        }
        String word = "receive-" + name(vote.kind());
        steps.add(() -> vote.view() > lastView ? null : line(word, machine, number(subject), vote.validator()));
    }

    /** Returns null for a message that the engine ignores too. */
    private Envelope decode(Bytes message) {
        try {
            return codec.decode(message);
        } catch (MalformedException e) {
            return null;
        }
    }

    /** Extracts the votes of an envelope, and keeps the headers of its blocks. */
    private List<Vote> votes(Envelope envelope) {
        List<Vote> votes = new ArrayList<>();
        for (Item item : envelope == null ? List.<Item>of() : envelope.items()) {
            if (item instanceof Vote vote) {
                votes.add(vote);
            } else if (item instanceof Certificate certificate) {
                votes.addAll(certificate.votes());
            } else if (item instanceof BftProposal proposal) {
                headers.put(proposal.block().hash(), proposal.block().header());
                votes.add(proposal.vote(leaderSchedule.leader(proposal.view())));
            } else if (item instanceof Item.BlockReply reply) {
                headers.put(reply.block().hash(), reply.block().header());
            }
        }
        return votes;
    }

    private boolean isSigned(Vote vote) {
        Bytes message = Bytes.wrap(vote.subject().signedMessage(chainId, validators.epoch()));
        SignatureCheck check =
                new SignatureCheck(validators.get(vote.validator()).key(), message, vote.signature());
        return SimCrypto.MOCK.verifier().allValid(List.of(check));
    }

    /** The view of a nullify vote, or else the number of the proposal. */
    private long number(Subject subject) {
        return subject.kind() == VoteKind.NULLIFY
                ? subject.view()
                : proposalNumbers.get(new Proposal(subject.view(), subject.block()));
    }

    private int number(Hash block) {
        blockNumbers.putIfAbsent(block, blockNumbers.size());
        return blockNumbers.get(block);
    }

    private static String name(VoteKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static String line(String word, long first, long second, long third) {
        return word + " " + first + " " + second + " " + third;
    }
}
