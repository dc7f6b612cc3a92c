package org.tallystick.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.Entries;
import org.tallystick.contract.store.LogContract.Segment;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.internal.common.merkle.SaltedLeaves;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;

/**
 * Consecutive segments of a log, with their paths to the state root of one block. The format is in
 * {@code ledger-core/docs/reference/formats.md}.
 *
 * @param link the path of the previous page's block in this block's history; empty if that is the same block, or there is none
 * @param number that of the first segment
 */
record ExportPage(BlockHeader header, List<Hash> link, long number, List<Run> runs) {
    /** The maximum size of an encoded page. */
    static final int MAX_BYTES = 4 << 20;

    static final LogContract CONTRACT = new LogContract();

    /**
     * The entries of a segment that are in the exported range.
     *
     * @param first the index of the first of them
     */
    record Run(Segment segment, long first, List<Item> items) {}

    /** An entry's content, and its leaf hash. */
    record Item(boolean isBinary, Bytes content, Hash leaf) {
        Content toContent() throws MalformedException {
            return isBinary ? Content.of(content.compact()) : Content.of(CanonicalReader.text("entry", content));
        }
    }

    /** A segment as a node proves it: its row, and the value of the row with its entries. */
    record Source(long number, Segment segment, Claim.Held row, Bytes entries) {
        long end() {
            return segment.index() + segment.count();
        }
    }

    static Bytes keyOf(String log, long number) {
        return CONTRACT.segments().stateKey(new LogContract.SegmentKey(log, number));
    }

    static Bytes encode(ExportedRange range, BlockHeader header, List<Hash> link, List<Source> sources)
            throws MalformedException {
        CanonicalWriter out = new CanonicalWriter(StoreRecords.FULL_PAGE_BYTES);
        ProofCodec.writeHeader(out, header);
        ProofCodec.writePath(out, link);
        out.u64(sources.get(0).number()).u16(sources.size());
        SaltedLeaves hasher = new SaltedLeaves();
        Map<Hash, KeyProof> paths = new HashMap<>();
        for (Source source : sources) {
            Claim.Held row = source.row();
            out.bytes16(row.value().orElseThrow());
            if (range.countIn(source.segment()) > 0) {
                writeEntries(range, source.segment(), CONTRACT.entries().decode(source.entries()), hasher, out);
            }
            paths.put(StateKeys.hash(row.space(), row.key()), row.proof());
        }
        Multiproof.write(paths, out);
        return out.toBytes();
    }

    /** The nonce would let a reader test guesses of the entries outside the range, so only a whole segment has it. */
    private static void writeEntries(
            ExportedRange range, Segment segment, Entries entries, SaltedLeaves hasher, CanonicalWriter out) {
        boolean isWhole = range.countIn(segment) == segment.count();
        if (isWhole) {
            out.bytes16(entries.nonce());
        }
        long index = segment.index();
        for (Content content : entries.contents()) {
            boolean isBinary = content.bytes().isPresent();
            Bytes salt = isWhole ? Bytes.EMPTY : hasher.salt(entries.nonce(), index);
            if (range.contains(index)) {
                out.raw(salt).u8(isBinary ? 1 : 0).bytes16(content.asBytes());
            } else {
                out.hash(hasher.leaf(salt, isBinary, content.asBytes()));
            }
            index++;
        }
    }

    /**
     * Decodes a page, and checks its entries against the state root in its header.
     *
     * @param offset of the page in its file, for messages
     */
    static ExportPage decode(ExportedRange range, Bytes encoded, long offset) throws MalformedException {
        CanonicalReader in = CanonicalReader.sharing(encoded);
        BlockHeader header = ProofCodec.readHeader(in);
        List<Hash> link = ProofCodec.readPath(in);
        long number = in.u64("number of the segment");
        int count = in.u16("number of segments");
        if (count == 0 || number > Long.MAX_VALUE - count) {
            throw new MalformedException("it has no segments");
        }
        SaltedLeaves hasher = new SaltedLeaves();
        StateKeys.Hasher keys = new StateKeys.Hasher();
        Map<Hash, Hash> rows = new HashMap<>();
        List<Run> runs = new ArrayList<>();
        while (runs.size() < count) {
            long start = offset + in.position();
            Bytes row = in.bytes16("segment", MAX_BYTES);
            rows.put(keys.hash(LogContract.ID.name(), keyOf(range.log(), number + runs.size())), Sha256.hash(row));
            runs.add(readRun(range, CONTRACT.segments().decode(row), hasher, in, start));
        }
        if (!Multiproof.root(rows, in).equals(header.stateRoot())) {
            throw new MalformedException(
                    "its " + count + " segments are not those of the log in block " + header.height());
        }
        in.end("the page");
        return new ExportPage(header, link, number, runs);
    }

    private static Run readRun(
            ExportedRange range, Segment segment, SaltedLeaves hasher, CanonicalReader in, long start)
            throws MalformedException {
        if (segment.count() < 1
                || segment.count() > LogContract.MAX_BATCH_SIZE
                || segment.index() < 0
                || segment.index() > Long.MAX_VALUE - segment.count()) {
            throw new MalformedException("the segment at byte " + start + " has an impossible size");
        }
        Run run = new Run(segment, Math.max(range.from(), segment.index()), new ArrayList<>());
        long inRange = range.countIn(segment);
        if (inRange == 0) {
            return run;
        }
        boolean isWhole = inRange == segment.count();
        Bytes nonce = isWhole ? in.bytes16("nonce", StoreRecords.NONCE_SIZE) : Bytes.EMPTY;
        List<Hash> leaves = new ArrayList<>(segment.count());
        for (long index = segment.index(); leaves.size() < segment.count(); index++) {
            if (range.contains(index)) {
                Bytes salt = isWhole ? hasher.salt(nonce, index) : in.raw("salt", SaltedLeaves.SALT_SIZE);
                boolean isBinary = ProofCodec.readFlag(in, "bytes");
                Bytes content = in.bytes16("content", Content.MAX_BYTES);
                Item item = new Item(isBinary, content, hasher.leaf(salt, isBinary, content));
                run.items().add(item);
                leaves.add(item.leaf());
            } else {
                leaves.add(in.hash("leaf"));
            }
        }
        if (!MerkleTree.root(leaves).equals(segment.root())) {
            throw new MalformedException("the content of " + ExportedRange.describe(run.first(), run.first() + inRange)
                    + ", at byte " + start + ", was changed");
        }
        return run;
    }
}
