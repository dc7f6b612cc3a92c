package org.tallystick.internal.node.chain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.EpochTransition;

/**
 * A final block from whose state a node can start.
 *
 * @param header the block header
 * @param certificate the block's own finality certificate
 * @param history the Merkle tree over the hashes of all earlier blocks
 * @param below the preceding headers that execution can access, highest first, up to {@link #HEADERS_BELOW}
 * @param steps the latest proven epoch transitions up to the block
 * @param stagedSteps the id of the earlier transitions in the {@link SnapshotStagingArea}; zero if there are none
 * @param ancestry the Merkle paths to earlier blocks, from {@link AncestryVerifier#encode}
 */
public record Snapshot(
        BlockHeader header,
        Bytes certificate,
        MerkleFrontier history,
        List<BlockHeader> below,
        List<EpochTransition> steps,
        Hash stagedSteps,
        Bytes ancestry) {
    /** The number of ancestor headers included in a snapshot. */
    public static final int HEADERS_BELOW = 256;

    private static final int MAX_HEADER = 4 << 10;
    private static final int MAX_CERTIFICATE = 16 << 20;

    /** Validates the history, headers and steps against the header, and copies the lists. */
    public Snapshot {
        steps = List.copyOf(steps);
        below = List.copyOf(below);
        if (below.size() != Math.min(HEADERS_BELOW, header.height())) {
            throw new IllegalArgumentException(
                    below.size() + " headers below block " + header.height() + ", which is not the expected number");
        }
        Hash parent = header.parent();
        for (BlockHeader ancestor : below) {
            if (!HeaderCodec.hash(ancestor).equals(parent)) {
                throw new IllegalArgumentException(
                        "the headers below block " + header.height() + " are not its ancestors");
            }
            parent = ancestor.parent();
        }
        requireOwnSteps(steps, header, below);
        if (history.size() != header.height() || !history.root().equals(header.historyRoot())) {
            throw new IllegalArgumentException("the history does not match block " + header.height());
        }
    }

    /**
     * A proof does not show that its steps are ancestors of its block. No signature covers the roots of a recovery block, and
     * former validators can sign an alternative last block for their epoch.
     */
    private static void requireOwnSteps(List<EpochTransition> steps, BlockHeader header, List<BlockHeader> below) {
        Map<Long, Hash> ancestors = new HashMap<>();
        ancestors.put(header.height() - 1, header.parent());
        below.forEach(child -> ancestors.put(child.height() - 1, child.parent()));
        for (EpochTransition step : steps) {
            Hash known = ancestors.get(step.last().height());
            if (known != null && !known.equals(HeaderCodec.hash(step.last()))) {
                throw new IllegalArgumentException(
                        "the proof's block " + step.last().height() + " does not match the headers");
            }
        }
    }

    public Hash hash() {
        return HeaderCodec.hash(header);
    }

    static void writeStep(CanonicalWriter out, EpochTransition step) {
        out.bytes16(HeaderCodec.encode(step.last())).bytes32(step.certificate());
        ConfigCodec.write(step.next(), out);
    }

    static EpochTransition readStep(CanonicalReader in) throws MalformedException {
        return new EpochTransition(
                HeaderCodec.decode(in.bytes16("header", MAX_HEADER)),
                in.bytes32("certificate", MAX_CERTIFICATE),
                ConfigCodec.read(in));
    }

    /** The record of an installation in progress. */
    record Plan(Snapshot snapshot, List<TriePrefix> prefixes) {
        byte[] encode() {
            CanonicalWriter out = new CanonicalWriter(1024 + 40 * prefixes.size())
                    .bytes16(HeaderCodec.encode(snapshot.header()))
                    .bytes32(snapshot.certificate())
                    .bytes16(snapshot.history().encode())
                    .u16(snapshot.below().size());
            snapshot.below().forEach(header -> out.bytes16(HeaderCodec.encode(header)));
            out.u32(snapshot.steps().size());
            snapshot.steps().forEach(step -> writeStep(out, step));
            out.hash(snapshot.stagedSteps()).bytes32(snapshot.ancestry()).u32(prefixes.size());
            prefixes.forEach(place -> out.hash(place.prefix()).u16(place.depth()));
            return out.toArray();
        }

        static Plan decode(byte[] encoded) throws MalformedException {
            return CanonicalReader.whole(Bytes.wrap(encoded), "plan of a snapshot", in -> {
                Snapshot snapshot = new Snapshot(
                        HeaderCodec.decode(in.bytes16("header", MAX_HEADER)),
                        in.bytes32("certificate", MAX_CERTIFICATE),
                        MerkleFrontier.decode(in.bytes16("history", 0xFFFF)),
                        in.list(
                                in.u16("number of headers"),
                                reader -> HeaderCodec.decode(reader.bytes16("header", MAX_HEADER))),
                        in.list(in.u32("number of steps", Integer.MAX_VALUE), Snapshot::readStep),
                        in.hash("staged steps"),
                        in.bytes32("ancestry", encoded.length));
                List<TriePrefix> prefixes = in.list(
                        in.u32("number of places", Integer.MAX_VALUE),
                        reader -> new TriePrefix(reader.hash("prefix"), reader.u16("depth")));
                return new Plan(snapshot, prefixes);
            });
        }
    }
}
