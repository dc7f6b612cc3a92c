package org.tallystick.proof;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Query;
import org.tallystick.contract.store.LogContract;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * Writes an export of a log from proofs, one page at a time, without verifying them. Applications call
 * {@link org.tallystick.api.AppendOnlyLog#export(java.nio.file.Path)}. Not thread-safe.
 *
 * <p>Each request is for a query, which finds the next entries and guarantees progress. It also names the keys of the following
 * segments, which the node proves without decoding them.
 */
@Experimental
public final class LogExportWriter {
    /** The proof of a page of singly written entries has two claims for each, and those of a binary search. */
    private static final int PAGE_SIZE = 450;

    private final ExportedRange range;
    private final ProofSource source;
    private Optional<BlockHeader> previous = Optional.empty();
    private long epoch;
    private volatile boolean refusesFurtherKeys; // as a gateway of version 0.10 does

    /** Supplies proofs of queries, from a node or a gateway. */
    @FunctionalInterface
    @Experimental
    public interface ProofSource {
        /**
         * Requests a proof that starts in an epoch, and links the blocks at some heights. Does not block.
         *
         * @param furtherKeys state keys of the log contract, which the proof may have besides the query's read set
         */
        CompletableFuture<Proof> prove(Query<?> query, List<Bytes> furtherKeys, long sinceEpoch, long... links);
    }

    /**
     * Creates a writer for one export.
     *
     * @param to the index after the last entry
     */
    public LogExportWriter(String log, long from, long to, ProofSource source) {
        this.range = new ExportedRange(log, from, to);
        this.source = source;
    }

    /**
     * Writes the export. Blocks.
     *
     * @param start the first entry whose time is proven: {@code from}, or the one before it
     * @param end the index after the last such entry: {@code to}, or the next one
     * @param progress is given the number of entries written, after each page
     * @throws ExecutionException if a request for a proof fails
     */
    public void write(long start, long end, OutputStream out, LongConsumer progress)
            throws IOException, InterruptedException, ExecutionException, MalformedException {
        out.write(range.toBytes().toArray());
        long next = start;
        CompletableFuture<Proof> requested = requestPage(next, end, List.of());
        while (next < end) {
            Proof proof = requested.get();
            ProvenSegments proven = new ProvenSegments(proof, range.log());
            List<ExportPage.Source> segments = proven.sources(next, end);
            if (segments.isEmpty()) {
                throw new MalformedException("a proof lacks entry " + next);
            }
            List<Hash> link = previous.stream()
                    .flatMap(block -> proof.links().stream().filter(claim -> claim.height() == block.height()))
                    .flatMap(claim -> claim.path().stream())
                    .toList();
            ExportPage.Source last = segments.get(segments.size() - 1);
            next = last.end();
            previous = Optional.of(proof.attested());
            proof.steps().forEach(step -> epoch = step.next().epoch());
            requested =
                    requestPage(next, end, proven.keysFrom(last.number() + 1, end)); // the node works on it meanwhile
            writeFrame(ExportPage.encode(range, proof.attested(), link, segments), out);
            progress.accept(Math.max(0, Math.min(next, range.to()) - range.from()));
        }
        writeFrame(Bytes.EMPTY, out);
        writeFrame(requested.get().toBytes(), out);
    }

    /** After the last page comes the proof of the log's size. It starts at the genesis, to suit every verifier. */
    private CompletableFuture<Proof> requestPage(long next, long end, List<Bytes> furtherKeys) {
        long[] links = previous.stream().mapToLong(BlockHeader::height).toArray();
        if (next >= end) {
            return source.prove(new LogContract.SizeOf(range.log()), List.of(), 0, links);
        }
        Query<?> query = new LogContract.Read(range.log(), next, (int) Math.min(PAGE_SIZE, end - next));
        long since = epoch;
        if (end - next <= PAGE_SIZE || furtherKeys.isEmpty() || refusesFurtherKeys) {
            return source.prove(query, List.of(), since, links);
        }
        return source.prove(query, furtherKeys, since, links).exceptionallyCompose(failure -> {
            refusesFurtherKeys = true;
            return source.prove(query, List.of(), since, links);
        });
    }

    private static void writeFrame(Bytes frame, OutputStream out) throws IOException {
        out.write(
                new CanonicalWriter(Integer.BYTES + frame.size()).bytes32(frame).toArray());
    }
}
