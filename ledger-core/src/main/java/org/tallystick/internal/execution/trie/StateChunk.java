package org.tallystick.internal.execution.trie;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** All state records under one trie prefix, ordered by hashed key. */
public final class StateChunk {
    /** A record with the hash of its key and of its value. */
    @SuppressWarnings("ArrayRecordComponent") // compared nowhere
    public record Entry(Hash key, Hash valueHash, byte[] record) {}

    private final List<Entry> entries;

    private StateChunk(List<Entry> entries) {
        this.entries = entries;
    }

    /**
     * Parses records in their storage and wire format. Keys are rehashed from their names, so a record cannot forge its
     * position.
     *
     * @throws MalformedException if a record is unreadable, or the keys do not ascend within the prefix
     */
    public static StateChunk of(TriePrefix prefix, List<byte[]> records) throws MalformedException {
        List<Entry> entries = new ArrayList<>(records.size());
        Hash last = null;
        for (byte[] record : records) {
            Hash key = StateRecords.keyIn(record).hash();
            if (!prefix.contains(key) || (last != null && last.compareTo(key) >= 0)) {
                throw new MalformedException("state records that do not ascend within their prefix");
            }
            entries.add(new Entry(key, Sha256.hash(StateRecords.valueIn(record)), record));
            last = key;
        }
        return new StateChunk(entries);
    }

    public List<Entry> entries() {
        return entries;
    }

    /** Returns the changes that insert these records into a tree that contains none of them. */
    public List<StateTree.Change> changes() {
        return entries.stream()
                .map(entry -> new StateTree.Change(entry.key(), entry.valueHash()))
                .toList();
    }

    /** The hash of the subtree of exactly these keys and values. */
    public Hash hash(int depth) {
        StateRoot root = new StateRoot();
        entries.forEach(entry -> root.add(entry.key(), entry.valueHash()));
        return root.root(depth);
    }

    /** Encodes the records as a single byte array. */
    public byte[] encode() {
        CanonicalWriter out = new CanonicalWriter(
                entries.stream().mapToInt(entry -> 4 + entry.record().length).sum() + 4);
        out.u32(entries.size());
        entries.forEach(entry -> out.bytes32(Bytes.wrap(entry.record())));
        return out.toArray();
    }

    /** Reads {@link #encode()}. */
    public static StateChunk decode(TriePrefix prefix, byte[] encoded) throws MalformedException {
        return of(
                prefix,
                CanonicalReader.whole(
                        Bytes.wrap(encoded),
                        "records",
                        in -> in.list(
                                in.u32("number of records", Integer.MAX_VALUE),
                                reader -> reader.bytes32("record", Integer.MAX_VALUE)
                                        .toArray())));
    }
}
