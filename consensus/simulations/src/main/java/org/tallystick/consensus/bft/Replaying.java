package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;

/**
 * Replay attack: resends honest validators' messages from another chain with the same keys, or from another epoch, view, height
 * or kind. They have signed nullify for many views of other chains and epochs, so an engine that omitted one of these fields
 * from the signed message would accept nullifications of any view.
 */
record Replaying() implements ByzantineBehaviour {
    /**
     * Far more than any terminating run needs. Without a limit, three or more attackers would replay each other's replays
     * indefinitely.
     */
    private static final int MAX_REPLAYS = 50_000;

    /** So far ahead that no run gets there: else these would be votes that honest validators never cast, and yet count. */
    private static final long OTHER_EPOCH = 1_000;

    private static final Hash OTHER_CHAIN = Hash.fromHex("5a".repeat(32));

    @Override
    public String name() {
        return "replaying";
    }

    @Override
    public ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        return new Replayer(honest, context, crypto, random);
    }

    private static final class Replayer extends BftByzantineBehaviour {
        private final List<Item> seen = new ArrayList<>();
        private int replays;

        Replayer(ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
            super(honest, context, crypto, random);
        }

        @Override
        void onReceived(Item item) {
            seen.add(item);
            if (seen.size() > 128) {
                seen.remove(random.nextInt(seen.size()));
            }
            if (item instanceof Vote vote) {
                replay(vote.subject(), vote);
            } else if (item instanceof BftProposal proposal) {
                replay(proposal.subject(), proposal.vote(committee.leader(proposal.view())));
            }
            if (random.nextInt(8) == 0) {
                sendTo(someone(), seen.get(random.nextInt(seen.size())));
            }
        }

        private void replay(Subject subject, Vote vote) {
            if (++replays > MAX_REPLAYS) {
                return;
            }
            switch (random.nextInt(6)) {
                case 0 -> elsewhere(Subject.nullify(subject.view()), OTHER_CHAIN, committee.epoch());
                case 1 -> elsewhere(Subject.nullify(subject.view()), context.chainId(), OTHER_EPOCH);
                case 2 -> relabelled(vote, subject.view(), subject.height(), true);
                case 3 -> relabelled(vote, subject.view() + 1 + random.nextInt(3), subject.height(), false);
                case 4 -> relabelled(vote, subject.view(), subject.height() + 1, false);
                default -> {
                    // not this time
                }
            }
        }

        /** A nullification, and the votes for it one by one, as they were made on another chain or in another epoch. */
        private void elsewhere(Subject subject, Hash chain, long epoch) {
            int to = someone();
            List<Vote> votes = new ArrayList<>();
            for (int i = 0; i < committee.size(); i++) {
                Bytes signature = i == committee.self() ? sign(subject).signature() : foreign(i, subject, chain, epoch);
                votes.add(new Vote(subject, i, signature));
            }
            if (random.nextBoolean()) {
                sendTo(to, new Certificate(subject, votes));
            } else {
                sendTo(to, votes.get(random.nextInt(votes.size())));
            }
        }

        /** Another's signature under something else. */
        private void relabelled(Vote vote, long view, long height, boolean otherKind) {
            VoteKind kind = vote.kind();
            if (otherKind) {
                kind = kind == VoteKind.NOTARIZE ? VoteKind.FINALIZE : VoteKind.NOTARIZE;
            }
            if (vote.kind() == VoteKind.NULLIFY) {
                if (!otherKind) {
                    sendTo(someone(), new Vote(Subject.nullify(view), vote.validator(), vote.signature()));
                }
                return;
            }
            Subject subject = new Subject(kind, view, height, vote.subject().block());
            sendToAll(new Vote(subject, vote.validator(), vote.signature()));
        }
    }
}
