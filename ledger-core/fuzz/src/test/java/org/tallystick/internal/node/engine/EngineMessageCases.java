package org.tallystick.internal.node.engine;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.proof.Proof;

/** The consensus messages that a node handles for any engine: compact blocks, and the search for a fork. */
public final class EngineMessageCases {
    private EngineMessageCases() {}

    public static List<FuzzCase> all(FinalBlock block) {
        Bytes transaction = TransactionCodec.encode(block.block().transactions().get(0));
        List<CompactWire.Part> parts =
                List.of(new CompactWire.Part(block.hash(), null), new CompactWire.Part(null, transaction));
        List<Bytes> aboutForks = aboutForks(block);
        return List.of(
                FuzzCase.of(
                        "compact block",
                        List.of(Bytes.wrap(
                                CompactWire.encode(new CompactWire.Compact(1, 2, parts, block.certificate())))),
                        input -> CompactWire.decodeCompact(input.toArray())),
                FuzzCase.of(
                        "request for transactions",
                        List.of(Bytes.wrap(CompactWire.encode(new CompactWire.Want(1, List.of(0, 2))))),
                        input -> CompactWire.decodeWant(input.toArray())),
                FuzzCase.of(
                        "requested transactions",
                        List.of(Bytes.wrap(CompactWire.encode(new CompactWire.Fill(1, List.of(transaction))))),
                        input -> CompactWire.decodeFill(input.toArray())),
                FuzzCase.of(
                        "fork inquiry", aboutForks.subList(0, 1), input -> ForkInquiryMessage.decode(input.toArray())),
                FuzzCase.of(
                        "fork probe or report",
                        aboutForks.subList(1, 3),
                        input -> ForkDetectorMessage.decode(input.toArray())));
    }

    /** Returns an inquiry, a probe, and the report of a fork that has not happened. */
    private static List<Bytes> aboutForks(FinalBlock block) {
        BlockHeader header = block.block().header();
        BlockHeader rival = new BlockHeader(
                header.chainId(),
                header.height(),
                header.parent(),
                header.timestamp() + 1,
                header.proposer(),
                header.transactionCount(),
                header.transactionRoot(),
                header.receiptRoot(),
                header.stateRoot(),
                header.historyRoot(),
                header.configHash(),
                header.nextConfigHash(),
                header.engineFields());
        Proof proof = new Proof(List.of(), header, block.certificate(), Optional.empty(), List.of());
        Proof ofRival = new Proof(List.of(), rival, block.certificate(), Optional.empty(), List.of());
        return Stream.of(
                        ForkInquiryMessage.of(1, List.of(block.certificate())).encode(),
                        new ForkDetectorMessage.Probe(0, 0, 0, proof).encode(),
                        new ForkDetectorMessage.Report(new ForkEvidence(0, proof, ofRival)).encode())
                .map(Bytes::wrap)
                .toList();
    }
}
