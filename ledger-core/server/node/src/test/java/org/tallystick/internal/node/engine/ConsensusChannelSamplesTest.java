package org.tallystick.internal.node.engine;

import java.util.List;
import java.util.Optional;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.Evidence;
import org.tallystick.node.WireSamplesContract;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.proof.Proof;

/** The wrappers of an engine's messages, the messages about forks, and evidence. */
class ConsensusChannelSamplesTest extends WireSamplesContract {
    ConsensusChannelSamplesTest() {
        super("consensus-channel");
    }

    @Override
    protected void addSamples() {
        List<CompactWire.Part> parts = List.of(new CompactWire.Part(hash(9), null), new CompactWire.Part(null, OPAQUE));
        CompactWire.Compact compact = new CompactWire.Compact(5, 2, parts, OPAQUE);
        add("whole", OPAQUE, CompactSender::encodeFull, CompactSender::messageIn);
        add("compact", compact, CompactWire::encode, CompactWire::decodeCompact);
        add(
                "resent",
                compact,
                message -> CompactWire.encode(message, CompactSender.Kind.RESENT),
                CompactWire::decodeCompact);
        add("want", new CompactWire.Want(5, List.of(0, 3)), CompactWire::encode, CompactWire::decodeWant);
        add("fill", new CompactWire.Fill(5, List.of(OPAQUE)), CompactWire::encode, CompactWire::decodeFill);

        add(
                "fork-inquiry",
                new ForkInquiryMessage(2, List.of(OPAQUE)),
                ForkInquiryMessage::encode,
                ForkInquiryMessage::decode);
        add(
                "fork-probe",
                new ForkDetectorMessage.Probe(1, 5, 3, proofOf(8)),
                ForkDetectorMessage::encode,
                ForkDetectorMessage::decode);
        add(
                "fork-report",
                new ForkDetectorMessage.Report(new ForkEvidence(3, proofOf(8), proofOf(9))),
                ForkDetectorMessage::encode,
                ForkDetectorMessage::decode);
        addBytes(
                "evidence",
                new Evidence(CHAIN, "bft", 3, KEY, "equivocation", SIGNATURE, OPAQUE),
                EvidenceCodec::encode,
                EvidenceCodec::decode);
    }

    private static Proof proofOf(int variant) {
        return new Proof(List.of(), header(variant), OPAQUE, Optional.empty(), List.of());
    }
}
