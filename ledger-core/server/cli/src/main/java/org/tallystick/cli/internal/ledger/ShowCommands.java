package org.tallystick.cli.internal.ledger;

import static org.tallystick.codec.JsonText.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.TransactionStatus;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.command.ValuePrinter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.model.Validator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that show a block, a transaction or an account, as this node has it. */
@Command(
        name = "show",
        description = "Show a block, a transaction or an account.",
        subcommands = {
            ShowCommands.ShowBlock.class,
            ShowCommands.ShowTransaction.class,
            ShowCommands.ShowAccount.class,
            ShowCommands.PollTransactions.class
        })
public final class ShowCommands {
    /** Formats a line with a label. An empty label continues the line above. */
    static String row(String label, Object value) {
        return SafeText.line(String.format(Locale.ROOT, "%-14s%s", label.isEmpty() ? "" : label + ":", value));
    }

    /** Returns a row for each value, of which the first has the label. */
    static List<String> rows(String label, List<String> values) {
        List<String> rows = new ArrayList<>();
        values.forEach(value -> rows.add(row(rows.isEmpty() ? label : "", value)));
        return rows;
    }

    private static FinalBlock blockAt(Ledger ledger, long height) {
        long head = ledger.head().height();
        if (height > head) {
            throw Exit.UNKNOWN
                    .because("block " + height + " is not final on this node yet; its last block is " + head)
                    .with("reason", "NOT_FINAL_YET");
        }
        return ledger.chain()
                .block(height)
                .join()
                .orElseThrow(() -> Exit.UNKNOWN
                        .because("this node has pruned or skipped block " + height + ", and has all blocks from "
                                + ledger.chain().firstRetained() + "; ask a node that retains it")
                        .with("reason", "PRUNED"));
    }

    private static String retentionNote(LedgerChain chain) {
        return chain.firstRetained() > 1 ? ". It lacks blocks before " + chain.firstRetained() : "";
    }

    /** A command that reads the chain or the state once. */
    abstract static class Show implements Remote {
        @Mixin
        private RunningNode.BarrierOption barrier;

        @Override
        public final Reply run(RunningNode node) throws InterruptedException {
            barrier.await(node);
            return show(node);
        }

        abstract Reply show(RunningNode node) throws InterruptedException;
    }

    @Command(name = "block", description = "Show a final block, with a line for each transaction.")
    static final class ShowBlock extends Show {
        private static final String LATEST = "latest";

        @Parameters(arity = "0..1", paramLabel = "BLOCK", description = "A height, a hash, or latest, the default.")
        private String given = LATEST;

        @Override
        Reply show(RunningNode node) {
            FinalBlock block = find(node.ledger());
            BlockHeader header = block.block().header();
            Optional<String> proposer = node.ledger().config().validators().validators().stream()
                    .filter(validator -> validator.key().equals(header.proposer()))
                    .map(Validator::name)
                    .findFirst();
            List<String> lines = new ArrayList<>(List.of(
                    row("Block", block.height()),
                    row("Hash", block.hash()),
                    row("Time", ValueJson.scalar(block.timestamp()))));
            if (block.height() > 0) {
                lines.add(row("Parent", header.parent()));
                lines.add(row("Proposer", proposer.orElse(header.proposer().toString())));
            }
            lines.add(row("State root", header.stateRoot()));
            lines.add(row("Transactions", header.transactionCount()));
            ValuePrinter printer = new ValuePrinter(node);
            List<Map<String, Object>> transactions = new ArrayList<>();
            for (int index = 0; index < header.transactionCount(); index++) {
                TransactionReport report = new TransactionReport(node, printer, block, index);
                lines.add("  " + report.line());
                transactions.add(report.summaryAsJson());
            }
            return new Reply(
                    Exit.OK,
                    String.join("\n", lines),
                    object(
                            "height", Long.toString(block.height()),
                            "hash", block.hash(),
                            "time", ValueJson.scalar(block.timestamp()),
                            "parent", header.parent(),
                            "proposer", header.proposer(),
                            "stateRoot", header.stateRoot(),
                            "transactions", transactions));
        }

        private FinalBlock find(Ledger ledger) {
            if (given.equals(LATEST)) {
                return blockAt(ledger, ledger.head().height());
            } else if (given.matches("[0-9]{1,18}")) {
                return blockAt(ledger, Long.parseLong(given));
            }
            Hash hash = Ids.resolve(given, "block", ledger, block -> Stream.of(block.hash()))
                    .orElseThrow(() ->
                            Exit.USAGE.because("give a block's height, " + LATEST + ", or its hash: " + Ids.FORMS));
            return ledger.chain()
                    .block(hash)
                    .join()
                    .orElseThrow(() -> Exit.UNKNOWN
                            .because("this node has no block with that hash; another node may have it"
                                    + retentionNote(ledger.chain()))
                            .with("reason", "NOT_FOUND"));
        }
    }

    @Command(name = "transaction", description = "Show a final transaction: its calls, outcome and events.")
    static final class ShowTransaction extends Show {
        @Parameters(
                paramLabel = "ID",
                description = "The transaction's id, or for a recent one at least its first 8 digits.")
        private String given;

        @Override
        Reply show(RunningNode node) {
            LedgerChain chain = node.ledger().chain();
            Hash id = Ids.resolve(
                            given,
                            "transaction",
                            node.ledger(),
                            block -> block.receipts().stream().map(Receipt::transactionId))
                    .orElseThrow(() -> Exit.USAGE.because("give a transaction's id: " + Ids.FORMS));
            TransactionStatus status = chain.status(id).join();
            if (status instanceof TransactionStatus.Final done) {
                FinalBlock block = blockAt(node.ledger(), done.receipt().height());
                return new TransactionReport(
                                node,
                                new ValuePrinter(node),
                                block,
                                done.receipt().index())
                        .reply();
            } else if (status instanceof TransactionStatus.Pending) {
                throw Exit.UNKNOWN
                        .because("the transaction is pending; try again when it is final")
                        .with("reason", "NOT_FINAL_YET");
            } else if (status instanceof TransactionStatus.Dropped dropped) {
                throw Exit.REJECTED
                        .because("the transaction was dropped, and will never run: " + dropped.reason())
                        .with("reason", "DROPPED");
            }
            // Not REJECTED, from which a script could conclude that it may send the call again.
            throw Exit.UNKNOWN
                    .because("this node knows no transaction with that id; another node may have it"
                            + retentionNote(chain))
                    .with("reason", "NOT_FOUND");
        }
    }

    @Command(name = "account", description = "Show an account's keys, roles, balances and last transactions.")
    static final class ShowAccount extends Show {
        @Parameters(paramLabel = "ACCOUNT", description = "The name or id of the account.")
        private String account;

        @Override
        Reply show(RunningNode node) throws InterruptedException {
            ValuePrinter printer = new ValuePrinter(node);
            return new AccountReport(node, printer, printer.accounts().parse(account)).reply();
        }
    }

    /** For a devnet: waits a few seconds for the block at a height, and returns a line for each transaction from there. */
    @Command(name = "poll", hidden = true)
    static final class PollTransactions implements Remote {
        /** One more line reports that the rest, up to the last block, is left out. */
        static final int MAX_LINES = 20;

        private static final int MAX_BLOCKS = 256;

        @Parameters
        private long from;

        @Override
        public Reply run(RunningNode node) throws InterruptedException, ExecutionException {
            LedgerChain chain = node.ledger().chain();
            long first = chain.nextAvailable(from);
            CompletableFuture<FinalBlock> arrived = new CompletableFuture<>();
            WatchCommand.awaitFirst(chain.subscribe(first, arrived::complete), arrived);

            long head = node.ledger().head().height();
            ValuePrinter printer = new ValuePrinter(node);
            List<String> lines = new ArrayList<>();
            long height = first;
            for (; height <= head && height < first + MAX_BLOCKS; height++) {
                FinalBlock block = blockAt(node.ledger(), height);
                for (int index = 0; index < block.receipts().size(); index++) {
                    if (lines.size() == MAX_LINES) {
                        lines.add((height == head
                                        ? "Block " + head + " has"
                                        : "Blocks " + height + " to " + head + " have")
                                + " more transactions; show block lists them.");
                        return reply(lines, head + 1);
                    }
                    lines.add(new TransactionReport(node, printer, block, index).lineWithBlock());
                }
            }
            return reply(lines, height);
        }

        private static Reply reply(List<String> lines, long next) {
            return Reply.ok(String.join("\n", lines)).with("lines", lines).with("next", Long.toString(next));
        }
    }
}
