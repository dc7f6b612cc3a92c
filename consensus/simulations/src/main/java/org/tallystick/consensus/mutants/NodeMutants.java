package org.tallystick.consensus.mutants;

import java.util.List;
import org.tallystick.consensus.mutants.Mutant.Edit;

/** Bugs of the node around the engine. */
final class NodeMutants {
    private static final String CORE = "ledger-core/src/main/java/org/tallystick/";

    /** Bugs of a node that catches up. */
    static final List<Mutant> SYNC = List.of(
            Mutant.of(
                    "one peer's height stops block sync",
                    new Edit(
                            CORE + "internal/node/sync/SnapshotSynchronizer.java",
                            "(now.isJoin && dependencies.limits().lacksVersion())",
                            "now.isJoin"),
                    new Edit(
                            CORE + "internal/node/sync/SnapshotDownloader.java",
                            "Math.max(trust.trusted().height() + 1, port.minHeight())",
                            "trust.trusted().height() + 1"),
                    new Edit(CORE + "internal/node/sync/SnapshotDownloader.java", "|| isStalled()", "")),
            Mutant.of(
                    "a snapshot deletes the blocks below it",
                    new Edit(
                            CORE + "internal/node/chain/SnapshotInstaller.java",
                            "removeState(); for",
                            "removeState(); for (ColumnFamily column : List.of(ColumnFamily.BODIES, ColumnFamily.RECEIPTS))"
                                    + " { Backup.removeIf(store, column, (key, value) -> Columns.toHeight(key) > 0); } for")),
            Mutant.of(
                    "a snapshot deletes the key history",
                    new Edit(
                            CORE + "internal/node/chain/SnapshotInstaller.java",
                            "removeState(); for",
                            "removeState(); if (oldHead > 0) { KeyHistoryStore.clear(store); } for")));

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "receipts before the block is on disk",
                    new Edit(
                            CORE + "internal/node/block/BlockCommitter.java",
                            "return new Step(",
                            "target.receipts().forEach(coordinator::complete); return new Step("),
                    new Edit(
                            CORE + "internal/node/mempool/MempoolCoordinator.java",
                            "private final PendingSubmissions submissions;",
                            "private final PendingSubmissions submissions; public void complete(org.tallystick.model.Receipt receipt)"
                                    + " { submissions.complete(receipt); }")),
            Mutant.of(
                    "head and block committed one after the other",
                    new Edit(
                            CORE + "internal/node/chain/FinalChain.java",
                            "putHead(batch, target.height(), target.history());",
                            "store.commit(batch); WriteBatch second = new WriteBatch(); putHead(second, target.height(), target.history());"),
                    new Edit(
                            CORE + "internal/node/chain/FinalChain.java",
                            "store.commit(batch); tree.committed();",
                            "store.commit(second); tree.committed();")),
            Mutant.of(
                    "bulk data resent by timer",
                    new Edit(
                            CORE + "internal/node/mempool/BroadcastPacer.java",
                            "if (!isPolling && hasCapacity()) { send(local.transaction());",
                            "if (true) { outgoing.add(local.transaction());"),
                    new Edit(
                            CORE + "internal/node/mempool/TransactionBroadcaster.java",
                            "peerNetwork.reannounce(",
                            "peerNetwork.push("),
                    new Edit(
                            CORE + "internal/node/engine/CompactSender.java",
                            "return range.isPresent() &&",
                            "return false &&")),
            Mutant.of(
                    "state not stored with its block",
                    new Edit(CORE + "internal/node/chain/FinalChain.java", "changes.put(batch, rows);", "")),
            Mutant.of(
                    "sequence numbers used twice",
                    new Edit(
                            CORE + "internal/execution/AccountValidator.java",
                            "if (body.sequence() < expected) {",
                            "if (false) {")),
            Mutant.of(
                    "sequence numbers not spent by rejected transactions",
                    new Edit(
                            CORE + "internal/execution/Execution.java",
                            "block.state().put(lane, AccountValidator.encodeSequence(body.sequence() + 1));",
                            "if (succeeded) { block.state().put(lane, AccountValidator.encodeSequence(body.sequence() + 1)); }")),
            Mutant.of(
                    "final transactions stay in the pool",
                    new Edit(
                            CORE + "internal/node/mempool/Mempool.java",
                            "useSequence(lane, transaction, dropped);",
                            "")),
            Mutant.of(
                    "signatures of transactions not checked",
                    new Edit(
                            CORE + "internal/node/mempool/SignatureRound.java",
                            "valid[dependencies[i]] &= passed[dependencies[i + 1]];",
                            "")),
            Mutant.of(
                    "expired transactions accepted",
                    new Edit(
                            CORE + "internal/execution/AccountValidator.java",
                            "if (body.validUntil() < time) {",
                            "if (false) {")),
            Mutant.of(
                    "failed executions not compared",
                    new Edit(
                            CORE + "internal/node/block/DisputeResolver.java",
                            "header.transactionCount() == 0",
                            "true")),
            Mutant.of(
                    "no execution deadline",
                    new Edit(CORE + "internal/execution/CallWatchdog.java", "timer::elapse", "nanos -> false")),
            Mutant.of(
                    "more given than there is",
                    new Edit(
                            CORE + "contract/token/TokenContract.java",
                            "throw new ContractRevert(new InsufficientBalance(asset, from, balance, amount));",
                            "balances.remove(context, holding);")),
            Mutant.of(
                    "a transfer to oneself makes money",
                    new Edit(
                            CORE + "contract/token/TokenContract.java",
                            "debit(context, asset, from, amount);",
                            "Amount held = balances.get(context, new Holding(asset, to)).orElse(Amount.ZERO); debit(context, asset, from, amount);"),
                    new Edit(
                            CORE + "contract/token/TokenContract.java",
                            "balances.update(context, new Holding(asset, to), Amount.ZERO, amount::plus);",
                            "balances.put(context, new Holding(asset, to), held.plus(amount));")),
            Mutant.of(
                    "effects of a rejected call kept",
                    new Edit(
                            CORE + "internal/execution/Execution.java",
                            "succeeded ? merge(callState) : 0;",
                            "merge(callState);")));

    private NodeMutants() {}
}
