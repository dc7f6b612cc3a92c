package org.tallystick.consensus.internal.forkchoice;

import java.util.List;
import org.tallystick.node.WireSamplesContract;

/** The messages of the engines {@code poa} and {@code pow}. */
class ForkChoiceSamplesTest extends WireSamplesContract {
    private final ForkCodec codec = new ForkCodec(CHAIN, 3);

    ForkChoiceSamplesTest() {
        super("fork-choice");
    }

    @Override
    protected void addSamples() {
        List<SignedHeader> signed =
                List.of(new SignedHeader(header(8), false, SIGNATURE), new SignedHeader(header(9), true, SIGNATURE));
        addMessage("blocks", new ForkMessage.Blocks(List.of(new SealedBlock(block(), SIGNATURE))));
        addMessage("head", new ForkMessage.Head(ForkMessage.Head.ReplyMode.ALL, hash(9), 7, 5, 11, List.of()));
        addMessage(
                "head-for-others",
                new ForkMessage.Head(ForkMessage.Head.ReplyMode.OTHERS, hash(9), 7, 5, 11, List.of()));
        addMessage("head-reply", new ForkMessage.Head(ForkMessage.Head.ReplyMode.NONE, hash(9), 7, 5, 11, signed));
        addMessage("request", new ForkMessage.Request(hash(9), 5));
        addMessage("proposal", new ForkMessage.Proposal(block(), SIGNATURE));
        addMessage("acknowledgement", new ForkMessage.Acknowledgement(hash(9)));
    }

    private void addMessage(String name, ForkMessage message) {
        addBytes(name, message, codec::encode, codec::decode);
    }
}
