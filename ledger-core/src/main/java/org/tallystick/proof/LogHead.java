package org.tallystick.proof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.LogContract.Segment;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.JsonFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.support.AtomicFiles;

/**
 * A commitment to a range of a log's entries, with their senders and times. An auditor keeps it, and later checks that an
 * {@linkplain LogExport#requireExtends export extends it}. Immutable.
 *
 * @param to the index after the last entry
 */
public record LogHead(Hash chainId, String log, long from, long to, Hash digest) {
    private static final int FORMAT = 1;
    private static final Set<String> MEMBERS = Set.of("format", "chain_id", "log", "from", "to", "digest");

    /** Checks the name and the range. */
    public LogHead {
        Objects.requireNonNull(chainId, "chainId");
        Objects.requireNonNull(digest, "digest");
        ExportedRange.require(log, from, to);
    }

    /**
     * Reads a file that {@link #save} has written. Blocks on disk I/O.
     *
     * @throws LedgerException if it is missing, unreadable or invalid
     */
    public static LogHead load(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            JsonNode root = JsonFiles.parse(in);
            Map<String, JsonNode> members = root.object(MEMBERS);
            members.get("format").number(FORMAT, FORMAT);
            return root.create(() -> new LogHead(
                    Hash.fromHex(members.get("chain_id").text()),
                    members.get("log").text(),
                    members.get("from").number(0, Long.MAX_VALUE),
                    members.get("to").number(0, Long.MAX_VALUE),
                    Hash.fromHex(members.get("digest").text())));
        } catch (NoSuchFileException e) {
            throw new LedgerException("there is no head " + file, e);
        } catch (IOException e) {
            throw new LedgerException("the head " + file + " cannot be read: " + e, e);
        } catch (MalformedException e) {
            throw new LedgerException(file + " is not the head of a log: " + e.getMessage(), e);
        }
    }

    /**
     * Creates or replaces a file of about 250 bytes, atomically and durably. Blocks on disk I/O.
     *
     * @throws LedgerException if it cannot be written
     */
    public void save(Path file) {
        Map<String, Object> json = JsonText.object(
                "format", FORMAT, "chain_id", chainId, "log", log, "from", from, "to", to, "digest", digest);
        try {
            AtomicFiles.replaceText(file, JsonText.print(json));
        } catch (IOException e) {
            throw new LedgerException("the head " + file + " cannot be written: " + e, e);
        }
    }

    /** Computes the digest of a range, whichever pages and blocks its entries come from. Not thread-safe. */
    static final class Digest {
        private final MessageDigest sha256 = Sha256.digest();
        private final long from;
        private final long to;

        Digest(long from, long to) {
            this.from = from;
            this.to = to;
            Bytes.utf8("tallystick/head").updateDigest(sha256);
        }

        void add(ExportPage page) {
            for (ExportPage.Run run : page.runs()) {
                long first = Math.max(from, run.first());
                long end = Math.min(to, run.first() + run.items().size());
                if (first < end) {
                    Segment segment = run.segment();
                    CanonicalWriter out = new CanonicalWriter(Hash.SIZE * (int) (3 + end - first));
                    out.u64(first)
                            .u32((int) (end - first))
                            .hash(segment.sender().hash());
                    out.i64(segment.time().toEpochMilli()).hash(segment.transaction());
                    run.items()
                            .subList((int) (first - run.first()), (int) (end - run.first()))
                            .forEach(item -> out.hash(item.leaf()));
                    out.toBytes().updateDigest(sha256);
                }
            }
        }

        Hash finish() {
            return Hash.of(sha256.digest());
        }
    }
}
