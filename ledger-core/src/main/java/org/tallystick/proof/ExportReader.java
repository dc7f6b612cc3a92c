package org.tallystick.proof;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;

/** Reads an export file from start to end, and checks that its pages are consistent and follow each other. Not thread-safe. */
final class ExportReader implements Closeable {
    private final InputStream in;
    private final long size;
    private ExportedRange range;
    private Optional<ExportPage> previous = Optional.empty();
    private long position;
    private long nextIndex;

    ExportReader(Path file) throws IOException {
        this.size = Files.size(file);
        this.in = new BufferedInputStream(Files.newInputStream(file));
    }

    /** Reads the start of the file. Call it first. */
    ExportedRange range() throws IOException, MalformedException {
        in.mark(ExportedRange.MAX_BYTES);
        CanonicalReader start = new CanonicalReader(in.readNBytes(ExportedRange.MAX_BYTES));
        range = ExportedRange.read(start);
        position = start.position();
        nextIndex = range.from();
        in.reset();
        in.skipNBytes(position);
        return range;
    }

    /** Returns the next page, whose entries are in the state of its block; empty after the last. */
    Optional<ExportPage> next() throws IOException, MalformedException {
        long start = position;
        try {
            Bytes frame = frame(ExportPage.MAX_BYTES);
            if (frame.size() == 0) {
                require(nextIndex >= range.to(), "the pages end, but the range continues to entry " + (range.to() - 1));
                return Optional.empty();
            }
            ExportPage page = ExportPage.decode(range, frame, start + Integer.BYTES);
            requireFollows(page);
            previous = Optional.of(page);
            return previous;
        } catch (MalformedException e) {
            throw new MalformedException(
                    "in the page at byte " + start + ", from entry " + nextIndex + ": " + e.getMessage(), e);
        }
    }

    private void requireFollows(ExportPage page) throws MalformedException {
        long first = page.runs().get(0).segment().index();
        if (previous.isEmpty()) {
            require(first <= range.from(), "it begins with entry " + first);
            require(page.link().isEmpty(), "the first page has a link");
        } else {
            BlockHeader before = previous.get().header();
            require(
                    page.header().equals(before)
                            ? page.link().isEmpty()
                            : ClaimCheck.isAncestor(
                                    HeaderCodec.hash(before), new Proof.Ancestor(before, page.link()), page.header()),
                    "its block does not descend from that of the previous page");
            require(
                    page.number()
                            == previous.get().number() + previous.get().runs().size(),
                    "it begins with entry " + first);
        }
        long expected = previous.isEmpty() ? first : nextIndex;
        for (ExportPage.Run run : page.runs()) {
            require(run.segment().index() == expected, "its segments have a gap");
            expected += run.segment().count();
        }
        nextIndex = expected;
    }

    /** Returns the index after the last segment that was read; at first, the start of the range. */
    long nextIndex() {
        return nextIndex;
    }

    /** Reads the proof that ends the file, after the last page. */
    Proof proof() throws IOException, MalformedException {
        long start = position;
        try {
            Proof proof = Proof.read(frame(ProofCodec.MAX_BYTES));
            require(in.read() < 0, "more follows it, at byte " + position);
            return proof;
        } catch (MalformedException e) {
            throw new MalformedException("in the proof at byte " + start + ": " + e.getMessage(), e);
        }
    }

    private Bytes frame(int maxBytes) throws IOException, MalformedException {
        return Bytes.wrap(take(new CanonicalReader(take(Integer.BYTES)).u32("its length", maxBytes)));
    }

    private byte[] take(int length) throws IOException, MalformedException {
        require(length <= size - position, "the file is cut off at byte " + size);
        byte[] bytes = new byte[length];
        position += in.readNBytes(bytes, 0, length);
        return bytes;
    }

    private static void require(boolean condition, String otherwise) throws MalformedException {
        if (!condition) {
            throw new MalformedException(otherwise);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
