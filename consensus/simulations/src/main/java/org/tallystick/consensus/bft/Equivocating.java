package org.tallystick.consensus.bft;

import java.util.random.RandomGenerator;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;

/**
 * Signs every kind of vote for every block, sends conflicting votes to different peers, proposes two versions of its block, and
 * finalizes nullified views.
 */
record Equivocating() implements ByzantineBehaviour {
    @Override
    public String name() {
        return "equivocating";
    }

    @Override
    public ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
        return new Equivocator(honest, context, crypto, random);
    }

    private static final class Equivocator extends BftByzantineBehaviour {
        Equivocator(ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random) {
            super(honest, context, crypto, random);
        }

        @Override
        void onReceived(Item item) {
            if (item instanceof BftProposal proposal) {
                confuse(proposal.subject());
                twist(proposal);
            } else if (item instanceof Vote vote && vote.kind() != VoteKind.NULLIFY) {
                confuse(vote.subject());
            } else if (item instanceof Certificate certificate && certificate.kind() == VoteKind.NULLIFY) {
                sendTo(someone(), sign(Subject.nullify(certificate.view())));
            }
        }

        @Override
        boolean passes(Effect effect) {
            if (!(effect instanceof Effect.Broadcast broadcast)) {
                return true;
            }
            for (Item item : items(broadcast.message())) {
                if (item instanceof BftProposal own) {
                    twist(own);
                    for (int to = 1; to < committee.size(); to += 2) {
                        sendTo(to, own);
                    }
                    return false;
                }
            }
            return random.nextInt(4) > 0;
        }

        private void confuse(Subject seen) {
            for (int to = 0; to < committee.size(); to++) {
                switch (random.nextInt(10)) {
                    case 0 -> sendTo(to, sign(Subject.notarize(seen.view(), seen.height(), seen.block())));
                    case 1 -> sendTo(to, sign(Subject.finalize(seen.view(), seen.height(), seen.block())));
                    case 2 -> sendTo(to, sign(Subject.nullify(seen.view())));
                    case 3 -> sendTo(to, sign(Subject.notarize(seen.view(), seen.height(), other(seen.block()))));
                    default -> {
                        // nothing for this one
                    }
                }
            }
        }

        /** The block again, with a later timestamp: in the name of its leader, or its own when it leads. */
        private void twist(BftProposal proposal) {
            BlockHeader header = proposal.block().header();
            long view = proposal.view() + random.nextInt(3);
            BlockHeader changed = Headers.later(header, committee.key(committee.self()));
            Hash hash = org.tallystick.codec.HeaderCodec.hash(changed);
            ProposedBlock block =
                    new ProposedBlock(changed, hash, proposal.block().body());
            Vote vote = sign(Subject.notarize(view, changed.height(), hash));
            BftProposal twisted = new BftProposal(view, proposal.parentView(), block, vote.signature());
            if (committee.leads(view)) {
                for (int to = 0; to < committee.size(); to += 2) {
                    sendTo(to, twisted);
                }
            } else if (random.nextInt(4) == 0) {
                sendTo(someone(), twisted);
            }
        }

        private Hash other(Hash block) {
            byte[] bytes = block.toArray();
            bytes[31] ^= 1;
            return Hash.of(bytes);
        }
    }
}
