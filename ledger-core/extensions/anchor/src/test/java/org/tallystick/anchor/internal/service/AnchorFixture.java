package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.runtime.ServiceTask;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.testkit.ContractTestHarness;

/** The real contract without a node, for tasks whose steps the test takes. */
final class AnchorFixture implements AnchorLedger {
    static final Duration INTERVAL = Duration.ofHours(1);

    ContractTestHarness harness = new ContractTestHarness(new Anchors());
    final AccountId account = harness.grant(harness.account("anchorer"), Anchors.ANCHORER, "");
    final List<Call<?>> calls = new ArrayList<>();
    boolean isRunning = true;
    boolean dropsResponses;
    int blocksRead;
    Duration ledgerLead = Duration.ZERO;

    private final Set<Long> news = new HashSet<>();
    private int recoveries;

    AnchorScheduler schedule() {
        return new AnchorScheduler(
                this, new CheckpointSigner(PrivateKey.fromSeed(new byte[32]), Optional.empty()), INTERVAL);
    }

    /** Adds a block with a transaction of an application, and lets time pass. */
    void work(Duration time) {
        news.add(harness.nextHeight());
        harness.skip(1);
        harness.advance(time);
    }

    /** Starts another history, as a recovery that loses all blocks does. */
    void loseAllBlocks() {
        harness = new ContractTestHarness(new Anchors());
        harness.grant(account, Anchors.ANCHORER, "");
        news.clear();
        recoveries++;
    }

    /** Takes steps until none is left at the present time. */
    static void settle(ServiceTask... tasks) throws InterruptedException {
        for (int round = 0; round < 100; round++) {
            boolean hasMoved = false;
            for (ServiceTask task : tasks) {
                hasMoved |= task.attempt();
            }
            if (!hasMoved) {
                return;
            }
        }
        throw new AssertionError("the tasks never rest");
    }

    Anchors.Anchor last() {
        return query(new Anchors.LastAnchorOf(account)).orElseThrow();
    }

    List<Anchors.Entry> entries() {
        return LongStream.range(0, query(new Anchors.EntryCount()))
                .mapToObj(number -> query(new Anchors.EntryOf(number)).orElseThrow())
                .toList();
    }

    @Override
    public Hash chainId() {
        return ContractTestHarness.CHAIN;
    }

    @Override
    public AccountId account() {
        return account;
    }

    @Override
    public Instant now() {
        return harness.now().minus(ledgerLead);
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public boolean hasContract() {
        return true;
    }

    long height() {
        return harness.nextHeight() - 1;
    }

    private Hash hashAt(long height) {
        return Sha256.hash(Bytes.utf8(recoveries + " " + height));
    }

    @Override
    public ChainCursor head() {
        return ChainCursor.after(height(), hashAt(height()));
    }

    @Override
    public boolean isOnChain(ChainCursor cursor) {
        BlockRef head = new BlockRef(height(), hashAt(height()), Hash.ZERO, now());
        return cursor.check(head, height -> Optional.of(hashAt(height))).isOnChain();
    }

    @Override
    public boolean hasOtherTransactions(long height) {
        blocksRead++;
        return news.contains(height);
    }

    @Override
    public <R> R query(Query<R> query) {
        try {
            return harness.query(query);
        } catch (ContractRevert e) {
            throw new LedgerException(e.getMessage(), e);
        }
    }

    @Override
    public void call(Call<?> call) {
        calls.add(call);
        try {
            harness.call(account, call);
        } catch (ContractRevert e) {
            throw new LedgerException(e.getMessage(), e);
        }
        if (dropsResponses) {
            throw new LedgerException("the outcome is not known");
        }
    }
}
