package org.tallystick.benchmarks.cluster.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.benchmarks.cluster.control.BlockSummary;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.benchmarks.cluster.node.NodeView;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** A fake node that runs real contract code in the test harness, one call per block, with fault injection. */
final class FakeNodeView implements NodeView {
    private final ContractTestHarness harness;
    private final ContractCodec codec;
    private final List<BlockSummary> blocks = new ArrayList<>();

    FakeNodeView(Contract<?> contract) {
        harness = new ContractTestHarness(contract);
        codec = contract.asRecords().orElseThrow().codec();
        append(List.of());
    }

    long height() {
        return blocks.size() - 1L;
    }

    /** Executes a call in a block of its own. */
    BlockSummary.Entry commit(AccountId sender, Call<?> call) {
        Hash id = hashOf("transaction", blocks.size());
        BlockSummary.Content content = new BlockSummary.Content(sender, codec.encode(call));
        BlockSummary.Entry entry = new BlockSummary.Entry(id, executeOutsideBlocks(sender, call), Optional.of(content));
        append(List.of(entry));
        return entry;
    }

    /** Changes the state and leaves no trace in the chain; false if the call reverts. */
    boolean executeOutsideBlocks(AccountId sender, Call<?> call) {
        try {
            harness.call(sender, codec.encode(call));
            return true;
        } catch (ContractRevert e) {
            return false;
        }
    }

    /** Adds a block and executes nothing. */
    void append(List<BlockSummary.Entry> entries) {
        long height = blocks.size();
        blocks.add(new BlockSummary(
                height, hashOf("block", height), hashOf("block", height - 1), harness.stateRoot(), entries));
    }

    static Hash hashOf(String kind, long number) {
        return Sha256.hash(new CanonicalWriter(32).text(kind).i64(number).toBytes());
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public Optional<String> whyNotAt(long height) {
        return height == height() ? Optional.empty() : Optional.of("at " + height());
    }

    @Override
    public List<BlockSummary> blocks(long from, int count, boolean withContent) {
        return blocks.stream().skip(from).limit(count).toList();
    }

    @Override
    public List<ControlResponse.Value> query(ContractCodec asked, List<Query<?>> queries) {
        return queries.stream().map(this::query).toList();
    }

    ControlResponse.Value query(Query<?> query) {
        try {
            return new ControlResponse.Value(height(), harness.query(codec.encode(query)));
        } catch (ContractRevert e) {
            throw new AssertionError(e);
        }
    }
}
