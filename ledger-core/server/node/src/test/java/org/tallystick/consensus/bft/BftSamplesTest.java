package org.tallystick.consensus.bft;

import java.util.List;
import java.util.Optional;
import org.tallystick.node.WireSamplesContract;

/** The messages of the engine {@code bft}. */
class BftSamplesTest extends WireSamplesContract {
    private final BftMessageCodec codec = new BftMessageCodec(CHAIN, 3, 10);

    BftSamplesTest() {
        super("bft");
    }

    @Override
    protected void addSamples() {
        Subject finalize = Subject.finalize(9, 7, block().hash());
        Vote nullify = new Vote(Subject.nullify(9), 4, SIGNATURE);
        addItem("proposal", new BftProposal(9, 8, block(), SIGNATURE));
        addItem("notarize", new Vote(Subject.notarize(9, 7, block().hash()), 4, SIGNATURE));
        addItem("nullify", nullify);
        addItem("finalize", new Vote(finalize, 4, SIGNATURE));
        addItem(
                "certificate",
                new Certificate(finalize, List.of(new Vote(finalize, 1, SIGNATURE), new Vote(finalize, 9, SIGNATURE))));
        addItem("block-request", new Item.BlockRequest(block().hash()));
        addItem("block-reply", new Item.BlockReply(block()));
        addItem("certificate-request", new Item.CertificateRequest(5, 9));
        addItem("vote-query", new Item.VoteQuery(4, 11, SIGNATURE));
        addItem("vote-report", new Item.VoteReport(4, 11, 7, Optional.of(nullify)));
        addItem("empty-vote-report", new Item.VoteReport(4, 11, 7, Optional.empty()));
        addItem(
                "signed-vote-report",
                new Item.SignedVoteReport(new Item.VoteReport(4, 11, 7, Optional.of(nullify)), 2, SIGNATURE));
        addItem("epoch-query", new Item.EpochQuery());
        addItem("epoch-report", new Item.EpochReport());
        addEnvelope("retransmission", new Envelope(true, List.of(nullify, new Item.CertificateRequest(5, 9))));
    }

    private void addItem(String name, Item item) {
        addEnvelope(name, new Envelope(false, List.of(item)));
    }

    private void addEnvelope(String name, Envelope envelope) {
        addBytes(name, envelope, codec::encode, codec::decode);
    }
}
