package org.tallystick.anchor;

import java.util.Base64;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Hash;

/**
 * The content of a C2SP checkpoint (c2sp.org/tlog-checkpoint): the Merkle root of a ledger's first blocks. Not to be confused
 * with a {@link org.tallystick.proof.Checkpoint}, which lists validators.
 *
 * @param size the number of blocks, at least 1: it covers those below this height
 * @param root RFC 6962 root over their hashes; the history root of the block at that height
 */
public record HistoryHead(Hash chainId, long size, Hash root) {
    private static final Pattern TEXT =
            Pattern.compile("tallystick/([0-9a-f]{64})\n([1-9][0-9]{0,17})\n([A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=)\n");

    /** Rejects null and an empty history. */
    public HistoryHead {
        Objects.requireNonNull(chainId, "chainId");
        Objects.requireNonNull(root, "root");
        if (size < 1) {
            throw new IllegalArgumentException("a checkpoint covers at least 1 block, not " + size);
        }
    }

    /**
     * Parses the text of a note.
     *
     * @throws MalformedException unless it is exactly what {@link #text()} writes
     */
    public static HistoryHead parse(String text) throws MalformedException {
        Matcher lines = TEXT.matcher(text);
        if (!lines.matches()) {
            throw new MalformedException("a checkpoint of a ledger has three lines: tallystick/ with the chain id,"
                    + " the number of blocks, and their root in Base64");
        }
        return new HistoryHead(
                Hash.fromHex(lines.group(1)),
                Long.parseLong(lines.group(2)),
                Hash.of(Base64.getDecoder().decode(lines.group(3))));
    }

    /** The three lines that are signed. */
    public String text() {
        return Anchors.checkpointText(chainId, size, root);
    }

    /** Returns the first line, which identifies the ledger and is also the name of its checkpoint signing keys. */
    public String origin() {
        return text().lines().findFirst().orElseThrow();
    }
}
