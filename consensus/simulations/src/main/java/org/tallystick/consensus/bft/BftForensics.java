package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.sim.SimForensics;

/** Collects the votes that honest machines received in the first epoch, and checks them with {@link BftEvidence}. */
final class BftForensics implements SimForensics {
    private record Place(int validator, long view) {}

    private final Hash chainId;
    private final ValidatorSet validators;
    private final SignatureVerifier signatures;
    private final BftMessageCodec codec;
    private final Set<Vote> known = new HashSet<>(); // looked up, never iterated
    private final Map<Place, List<Vote>> votes = new HashMap<>(); // looked up, never iterated
    private final Set<Integer> culprits = new TreeSet<>();

    BftForensics(Genesis genesis, SignatureVerifier signatures) {
        this.chainId = GenesisCodec.chainId(genesis);
        this.validators = genesis.validators();
        this.signatures = signatures;
        this.codec = new BftMessageCodec(chainId, validators.epoch(), validators.size());
    }

    @Override
    public void observe(Bytes message) {
        try {
            codec.decode(message).items().forEach(this::onReceived);
        } catch (MalformedException e) {
            return; // noise convicts nobody
        }
    }

    private void onReceived(Item item) {
        if (item instanceof Vote vote) {
            add(vote);
        } else if (item instanceof Certificate certificate) {
            certificate.votes().forEach(this::add);
        } else if (item instanceof BftProposal proposal) {
            add(proposal.vote((int) (proposal.view() % validators.size())));
        } else if (item instanceof Item.SignedVoteReport signed) {
            signed.report().highest().ifPresent(this::add);
        } else if (item instanceof Item.VoteReport report) {
            report.highest().ifPresent(this::add);
        }
    }

    private void add(Vote vote) {
        if (!known.add(vote)
                || !signatures.verify(
                        validators.get(vote.validator()).key(),
                        vote.subject().signedMessage(chainId, validators.epoch()),
                        vote.signature())) {
            return;
        }
        List<Vote> others = votes.computeIfAbsent(new Place(vote.validator(), vote.view()), place -> new ArrayList<>());
        for (Vote other : others) {
            boolean leads = vote.view() % validators.size() == vote.validator();
            Optional<String> kind = BftEvidence.equivocationKind(vote, other, leads);
            if (kind.isPresent() && proves(kind.get(), vote, other)) {
                culprits.add(vote.validator());
            }
        }
        others.add(vote);
    }

    /** The judge sees the two messages and the validators, and nothing else. */
    private boolean proves(String kind, Vote vote, Vote other) {
        Evidence evidence = Evidence.of(
                chainId,
                BftEngine.NAME,
                validators.epoch(),
                validators.get(vote.validator()).key(),
                kind,
                codec.encode(vote),
                codec.encode(other));
        return new BftEvidence().proves(evidence, validators, signatures);
    }

    @Override
    public Set<Integer> culprits() {
        return culprits;
    }
}
