package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.fuzz.StoreCases;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.store.InMemoryStorage;

/** A record of the database, which is added to a ledger's store or replaces one. Then the store is verified, opened and read. */
public final class RecordCases {
    private static final TriePrefix CHUNK = new TriePrefix(Hash.ZERO, 0);

    private final SampleLedger sample;
    private final InMemoryStorage original;
    private final List<FinalBlock> blocks;
    private final Hash transaction;
    private final HashedKey stateKey = balanceKey();

    private RecordCases(SampleLedger sample) throws MalformedException {
        this.sample = sample;
        this.transaction = sample.append("log", Content.of("x".repeat(2_000))).transactionId();
        this.original = sample.cluster().copyStore(0).content().copy();
        try (LedgerStore store = sample.open(original)) {
            FinalChain chain = FinalChain.open(store, sample.genesis());
            this.blocks = LongStream.rangeClosed(0, chain.head().height())
                    .mapToObj(height -> chain.reader().block(height).orElseThrow())
                    .toList();
            addRareRecords(store, chain);
        }
    }

    /** Returns a key that has a history, unlike the ledger's own keys. */
    private static HashedKey balanceKey() {
        TokenContract token = new TokenContract();
        Bytes key = HistoryQuery.of(
                        token.balances(), new TokenContract.Holding(SampleLedger.ASSET, SampleLedger.ACCOUNT))
                .resolve(Map.of(
                        token.id().name(), new SchemaDecoder(token.codec().schema())));
        return HashedKey.of(StateKey.of(token.id(), key));
    }

    public static List<FuzzCase> all(SampleLedger sample) throws MalformedException {
        RecordCases cases = new RecordCases(sample);
        return List.of(FuzzCase.of("record in the database", cases.seeds(), cases::check)
                .allocating(32));
    }

    /** Adds the records that a node without faults, consumers and pruning does not have. */
    private void addRareRecords(LedgerStore store, FinalChain chain) throws MalformedException {
        FinalBlock last = blocks.get(blocks.size() - 1);
        BlockHeader header = last.block().header();
        chain.consumers().register("consumer", 1);
        DivergenceEvidence.Summary summary = new DivergenceEvidence.Summary(header.height(), "state root", "token");
        new DivergenceStore(store).record(new DivergenceEvidence(summary, header, Optional.empty(), last.receipts()));
        WriteBatch batch = new WriteBatch()
                .put(
                        ColumnFamily.META,
                        Columns.RETAINED,
                        Columns.Retained.read(store).encode())
                .put(
                        ColumnFamily.META,
                        Columns.UNEXECUTED,
                        BlockRanges.NONE.write(new CanonicalWriter(0)).toArray())
                .put(
                        ColumnFamily.META,
                        AncestryVerifier.key(header.height()),
                        AncestryVerifier.encode(sample.prove(ProofRequest.block(header.height())))
                                .toArray())
                .put(ColumnFamily.CHANGES, Columns.height(header.height()), changes(last));
        RebuiltHistory.read(store).put(batch);
        store.commit(batch);
        StateChunk chunk = StateChunk.of(CHUNK, List.of(StateRecords.record(stateKey.key(), Bytes.utf8("value"))));
        new SnapshotStagingArea(store).put(CHUNK, Hash.ZERO, chunk);
    }

    private static byte[] changes(FinalBlock block) {
        BlockHeader header = block.block().header();
        return new CanonicalWriter(0)
                .hash(block.hash())
                .hash(header.parent())
                .hash(header.stateRoot())
                .i64(header.timestamp())
                .u32(1)
                .bytes16(Bytes.utf8("log"))
                .bytes32(Bytes.utf8("key"))
                .u8(1)
                .bytes32(Bytes.utf8("value"))
                .toArray();
    }

    /** Returns every record, except that the state and its indexes give one for each size. */
    private List<Bytes> seeds() {
        List<Bytes> seeds = new ArrayList<>();
        Set<ColumnFamily> large =
                Set.of(ColumnFamily.STATE, ColumnFamily.OLD_STATE, ColumnFamily.KEY_INDEX, ColumnFamily.BUCKETS);
        try (LedgerStore store = sample.open(original.copy())) {
            for (ColumnFamily column : ColumnFamily.values()) {
                Set<Integer> sizes = new HashSet<>();
                store.scan(column, new byte[0], null, (key, value) -> {
                    int mismatch = Arrays.mismatch(key, stateKey.hash().toArray());
                    boolean isRead = mismatch < 0 || mismatch >= KeyHistoryStore.PREFIX_BYTES;
                    if (!large.contains(column) || isRead || sizes.add(Integer.highestOneBit(value.length))) {
                        Bytes record = new CanonicalWriter(0)
                                .raw(Bytes.wrap(key))
                                .raw(Bytes.wrap(value))
                                .toBytes();
                        seeds.add(FuzzCase.withChoices(record, column.ordinal(), key.length));
                    }
                    return true;
                });
            }
        }
        return seeds;
    }

    private void check(Bytes input) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(input);
        ColumnFamily column = FuzzCase.choose(in, List.of(ColumnFamily.values()));
        byte[] key = in.raw("key", in.u8("length of the key")).toArray();
        byte[] value = withChecksum(column, key, FuzzCase.rest(in).toArray());
        InMemoryStorage storage = original.copy();
        storage.corrupt(column, key, old -> value);
        try (LedgerStore store = sample.open(storage)) {
            StoreReport report = StoreVerifier.full(store, sample.genesis());
            SnapshotStagingArea stage = new SnapshotStagingArea(store);
            List<Runnable> reads = new ArrayList<>(blockReads(new ChainReader(store)));
            reads.add(() -> stage.storedSize(CHUNK, Hash.ZERO));
            reads.add(() -> stage.get(CHUNK));
            reads.add(() -> new DivergenceStore(store).evidence());
            reads.add(() -> new AncestryVerifier(store)
                    .proves(
                            blocks.get(blocks.size() - 1).block().header(),
                            1,
                            blocks.get(1).hash()));
            List<Throwable> corruption = new ArrayList<>();
            List<Runnable> chainReads = new ArrayList<>();
            reads.add(() -> addChainReads(FinalChain.open(store, sample.genesis()), chainReads));
            reads.forEach(read -> StoreCases.corruptionIn(read).ifPresent(corruption::add));
            chainReads.forEach(read -> StoreCases.corruptionIn(read).ifPresent(corruption::add));
            FuzzCase.rejectUnless(corruption.isEmpty(), corruption);
            FuzzCase.rejectUnless(report.clean(), report);
        }
    }

    private static byte[] withChecksum(ColumnFamily column, byte[] key, byte[] value) {
        CRC32C crc = new CRC32C();
        if (column == ColumnFamily.KEY_WRITES && value.length >= Integer.BYTES) {
            crc.update(key);
            crc.update(value, 0, value.length - Integer.BYTES);
            ByteBuffer.wrap(value).putInt(value.length - Integer.BYTES, (int) crc.getValue());
        } else if (Arrays.equals(key, StateHistoryExtent.KEY) && value.length >= Long.BYTES) {
            crc.update(value, 0, value.length - Long.BYTES);
            ByteBuffer.wrap(value).putLong(value.length - Long.BYTES, crc.getValue());
        }
        return value;
    }

    private List<Runnable> blockReads(ChainReader reader) {
        List<Runnable> reads = new ArrayList<>(List.of(
                () -> reader.transaction(transaction),
                () -> reader.receipt(transaction),
                () -> reader.range(0, 100, 1 << 20, 10, 1 << 20),
                () -> reader.withReceipts(0, 100, 1 << 20, 1 << 20),
                () -> reader.config(1),
                () -> reader.lastHeightOf(0)));
        for (FinalBlock block : blocks) {
            long height = block.block().header().height();
            reads.add(() -> reader.block(height));
            reads.add(() -> reader.hash(height));
            reads.add(() -> reader.heightOf(block.hash()));
            reads.add(() -> reader.firstCertified(height));
        }
        return reads;
    }

    /** Adds the reads that need the open chain. */
    private void addChainReads(FinalChain chain, List<Runnable> reads) {
        ChainView view = chain.view();
        reads.add(chain::loggedChanges);
        reads.add(() -> chain.consumers().gaps(OptionalLong.empty(), chain.prunedAndGaps(gap -> true)));
        reads.add(() -> view.prove(stateKey));
        reads.add(() -> KeyHistoryReader.read(view, stateKey, Optional.empty(), 100));
        reads.add(() -> view.nextWithState(1));
        reads.add(() -> StateHistoryValues.after(view.snapshot(), stateKey.hash(), 1));
        for (ProofRequest request : List.of(
                ProofRequest.transaction(transaction),
                ProofRequest.receipt(transaction),
                ProofRequest.block(1),
                ProofRequest.history(1),
                ProofRequest.epochs())) {
            reads.add(() -> ProofGenerator.generate(view, ContractSet.NONE, request));
        }
        reads.add(view::close);
    }
}
