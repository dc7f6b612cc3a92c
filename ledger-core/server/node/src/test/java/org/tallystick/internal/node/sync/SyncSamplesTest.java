package org.tallystick.internal.node.sync;

import java.util.BitSet;
import java.util.List;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.WireSamplesContract;

/** The status, and the messages of block and snapshot sync. */
class SyncSamplesTest extends WireSamplesContract {
    SyncSamplesTest() {
        super("sync");
    }

    @Override
    protected void addSamples() {
        BitSet online = BitSet.valueOf(new byte[] {11});
        add(
                "status",
                new SyncCodec.StatusMessage(7, hash(9), online, true),
                unused -> SyncCodec.status(7, hash(9), online, true),
                SyncCodec::readStatus);

        TriePrefix prefix = new TriePrefix(Hash.ZERO, 4);
        addRequest("blocks-request", new SyncCodec.RequestMessage(1, 7, 16, true), SyncCodec.request(1, 7, 16, true));
        addRequest(
                "snapshot-request",
                new SyncCodec.SnapshotMessage(2, 3, 7, 16, 5),
                SyncCodec.snapshotRequest(2, 3, 7, 16, 5));
        addRequest(
                "state-request",
                new SyncCodec.StateMessage(3, hash(9), prefix),
                SyncCodec.stateRequest(3, hash(9), prefix));
        addRequest("history-request", new SyncCodec.HistoryMessage(4, 7), SyncCodec.historyRequest(4, 7));

        List<StoredBlock> blocks = List.of(new StoredBlock(
                Bytes.utf8("header"),
                Bytes.utf8("body"),
                Bytes.utf8("certificate"),
                Bytes.utf8("receipts"),
                Bytes.utf8("configuration")));
        add(
                "gossiped-blocks",
                new SyncCodec.BlocksMessage(0, blocks),
                unused -> SyncCodec.blocks(0, blocks),
                SyncCodec::readBlocks);
        add(
                "blocks",
                new SyncCodec.BlocksMessage(1, blocks),
                unused -> SyncCodec.blocksResponse(1, blocks),
                SyncCodec::readResponse);
        add(
                "snapshot-offer",
                new SyncCodec.OfferMessage(2, Bytes.utf8("proof"), Bytes.utf8("history"), List.of(OPAQUE)),
                SyncCodec::response,
                SyncCodec::readResponse);
        addPart("state-records", new SyncCodec.PartMessage(3, List.of(OPAQUE.toArray()), Bytes.EMPTY, false));
        addPart("state-outline", new SyncCodec.PartMessage(3, List.of(), OPAQUE, false));
        addPart("state-gone", SyncCodec.PartMessage.gone(3));
    }

    private void addRequest(String name, SyncCodec.Request request, byte[] encoded) {
        add(name, request, unused -> encoded, SyncCodec::readRequest);
    }

    private void addPart(String name, SyncCodec.PartMessage part) {
        add(
                name,
                fieldsOf(part),
                unused -> SyncCodec.response(part),
                bytes -> fieldsOf((SyncCodec.PartMessage) SyncCodec.readResponse(bytes)));
    }

    /** A part has arrays, which {@code equals} compares by identity. */
    private static List<Object> fieldsOf(SyncCodec.PartMessage part) {
        return List.of(part.id(), part.records().stream().map(Bytes::wrap).toList(), part.outline(), part.gone());
    }
}
