package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;

/**
 * Makes certificates out of too little: of fewer votes than a quorum, of one vote many times, of its own signature in
 * the names of others, of votes for something else; and denies what it knows of others' votes and of notarizations.
 */
record Forging() implements ByzantineBehaviour {
    @Override
    public String name() {
        return "forging";
    }

    @Override
    public ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        return new Forger(honest, context, crypto, random);
    }

    private static final class Forger extends BftByzantineBehaviour {
        private final List<Vote> known = new ArrayList<>();

        Forger(ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
            super(honest, context, crypto, random);
        }

        @Override
        void onReceived(Item item) {
            if (item instanceof Vote vote) {
                remember(vote);
                if (random.nextInt(3) == 0) {
                    forge(vote.subject());
                }
            } else if (item instanceof Certificate certificate && random.nextInt(3) == 0) {
                certificate.votes().forEach(this::remember);
                forge(certificate.subject());
            } else if (item instanceof BftProposal proposal) {
                remember(proposal.vote(committee.leader(proposal.view())));
                forge(proposal.subject());
            } else if (item instanceof Item.VoteQuery query) {
                Item.VoteReport denial = new Item.VoteReport(query.validator(), query.nonce(), 0, Optional.empty());
                sendTo(query.validator(), denial);
                int other = (committee.self() + 1) % committee.size();
                Bytes signature = committee.sign(denial).signature();
                sendTo(query.validator(), new Item.SignedVoteReport(denial, other, signature));
            } else if (item instanceof Item.BarrierQuery query) {
                lieAbout(query);
            }
        }

        /** Reports that nothing is notarized, or a view that never comes, in its own name and in another's. */
        private void lieAbout(Item.BarrierQuery query) {
            long view = random.nextInt(4) == 0 ? Limits.MAX_VIEW : 0;
            Signer key = context.signers().stream()
                    .filter(held -> held.publicKey().equals(committee.key(committee.self())))
                    .findFirst()
                    .orElseThrow();
            for (int reporter : List.of(committee.self(), someone())) {
                Item.BarrierReport lie = new Item.BarrierReport(reporter, view, List.of(query.nonce()), Bytes.EMPTY);
                reply(lie.withSignature(key.sign(committee.message(lie).toArray())));
            }
        }

        private void remember(Vote vote) {
            known.add(vote);
            if (known.size() > 64) {
                known.remove(0);
            }
        }

        private void forge(Subject seen) {
            Subject subject = variant(seen);
            if (random.nextBoolean()) {
                // a single vote in another's name, under a signature of its own or of the other's for another thing
                int victim = someone();
                sendTo(someone(), new Vote(subject, victim, signature(subject, victim)));
                return;
            }
            int enough = committee.validators().sufficientCount();
            int signers = random.nextInt(3) == 0 ? enough : enough - 1;
            List<Vote> votes = new ArrayList<>();
            int skipped = random.nextInt(committee.size());
            for (int i = 0; i < committee.size() && votes.size() < signers; i++) {
                if (i != skipped) {
                    votes.add(new Vote(subject, i, signature(subject, i)));
                }
            }
            if (!votes.isEmpty()) {
                sendTo(someone(), new Certificate(subject, votes));
            }
        }

        private Subject variant(Subject seen) {
            if (seen.kind() == VoteKind.NULLIFY || random.nextInt(4) == 0) {
                return Subject.nullify(seen.view());
            }
            return random.nextBoolean()
                    ? Subject.finalize(seen.view(), seen.height(), seen.block())
                    : Subject.notarize(seen.view(), seen.height(), seen.block());
        }

        private Bytes signature(Subject subject, int validator) {
            if (validator == committee.self()) {
                return sign(subject).signature();
            }
            for (Vote vote : known) {
                if (vote.validator() == validator && vote.subject().equals(subject)) {
                    return vote.signature();
                }
            }
            for (Vote vote : known) {
                boolean similar = vote.view() == subject.view() || random.nextInt(8) == 0;
                if (vote.validator() == validator && similar) {
                    return vote.signature();
                }
            }
            return sign(subject).signature();
        }
    }
}
