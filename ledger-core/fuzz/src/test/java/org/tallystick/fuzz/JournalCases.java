package org.tallystick.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.consensus.research.ibft.IbftEngine;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimEngine;

/**
 * A record in the vote journal, for each of its three formats. The store has verified the record's checksum, so an engine reports
 * that another program wrote it, which does not quarantine the store.
 */
final class JournalCases {
    private JournalCases() {}

    static List<FuzzCase> all() {
        return Stream.of(new BftSimEngine(), new PoaSimEngine(), SimEngine.of(new IbftEngine()))
                .map(JournalCases::recordOf)
                .toList();
    }

    private static FuzzCase recordOf(SimEngine adapter) {
        AttackedCluster cluster = AttackedCluster.undisturbed(adapter);
        Genesis genesis = cluster.genesis();
        Hash chainId = GenesisCodec.chainId(genesis);
        LedgerStore store = cluster.copyStore().open(chainId, FinalChain.SCHEMA_VERSION);
        FinalChain chain = FinalChain.open(store, genesis);
        List<VoteJournal.Entry> journal = store.journal().replay();
        EngineContext context = new EngineContext(
                chainId,
                genesis.validators(),
                genesis.parameters(),
                new NodeId(SimCrypto.nodeKey(0).publicKey()),
                List.of(SimCrypto.MOCK.validator(0)));
        Map<Integer, Bytes> bySize = new TreeMap<>();
        for (int index = 0; index < Math.min(journal.size(), 256); index++) {
            Bytes record = Bytes.wrap(journal.get(index).data());
            bySize.put(record.size(), FuzzCase.withChoices(record, index));
        }
        return FuzzCase.of("journal record of " + adapter.name(), List.copyOf(bySize.values()), input -> {
                    CanonicalReader in = CanonicalReader.of(input);
                    int index = in.u8("index") % journal.size();
                    FuzzCase.rejectUnless(in.remaining() > 0, "the store has no empty records");
                    List<VoteJournal.Entry> changed = new ArrayList<>(journal);
                    byte[] record = FuzzCase.rest(in).toArray();
                    changed.set(index, new VoteJournal.Entry(journal.get(index).position(), record));
                    try {
                        adapter.engine().create(context).handle(start(chain, changed), effect -> {});
                    } catch (IllegalStateException e) {
                        FuzzCase.rejectUnless(!String.valueOf(e.getMessage()).contains("journal"), e);
                        throw e;
                    }
                })
                .allocating(4);
    }

    private static EngineEvent.Start start(FinalChain chain, List<VoteJournal.Entry> journal) {
        return new EngineEvent.Start(
                chain.head().header(),
                chain.head().hash(),
                chain.reader().certificate(chain.head().height()),
                journal,
                0,
                chain.head().epochInfo(),
                SigningWatermark.NONE,
                1);
    }
}
