package org.tallystick.consensus.internal.forkchoice;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * A depth-based finality certificate: the block's seal, and the headers and seals of its descendants.
 *
 * @param seal the seal of the block itself
 * @param above the descendants, nearest first
 */
record HeaderPath(Bytes seal, List<Step> above) {
    private static final int VERSION = 1;

    /** A header on the path. */
    record Step(BlockHeader header, Hash hash, Bytes seal) {}

    HeaderPath {
        above = List.copyOf(above);
    }

    /** Builds the path from the first of the given blocks to the last. */
    static HeaderPath of(List<SealedBlock> blocks) {
        List<Step> above = blocks.subList(1, blocks.size()).stream()
                .map(block -> new Step(block.header(), block.hash(), block.seal()))
                .toList();
        return new HeaderPath(blocks.get(0).seal(), above);
    }

    /** Returns the descendants below the first one with transactions. Their headers determine their bodies. */
    List<SealedBlock> emptyDescendants() {
        Bytes emptyBody = new CanonicalWriter(Integer.BYTES).u32(0).toBytes();
        return above.stream()
                .takeWhile(step -> step.header().transactionCount() == 0)
                .map(step -> new SealedBlock(new ProposedBlock(step.header(), step.hash(), emptyBody), step.seal()))
                .toList();
    }

    Bytes encode() {
        CanonicalWriter out = new CanonicalWriter(64 + 600 * above.size())
                .u8(VERSION)
                .bytes16(seal)
                .u16(above.size());
        above.forEach(step -> ForkCodec.writeSealed(step.header(), step.seal(), out));
        return out.toBytes();
    }

    /** Decodes a path with exactly {@code depth} descendants. */
    static HeaderPath decode(Bytes encoded, int depth) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        if (in.u8("version") != VERSION) {
            throw new MalformedException("a certificate of another version");
        }
        Bytes seal = in.bytes16("seal", ForkLimits.MAX_SEAL);
        int count = in.u16("number of headers");
        if (count != depth) {
            throw new MalformedException(count + " headers where " + depth + " make a block final");
        }
        List<Step> above = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Bytes header = in.bytes16("header", ForkLimits.MAX_HEADER);
            above.add(new Step(
                    ForkCodec.readHeader(header), HeaderCodec.hash(header), in.bytes16("seal", ForkLimits.MAX_SEAL)));
        }
        in.end("certificate");
        return new HeaderPath(seal, above);
    }
}
