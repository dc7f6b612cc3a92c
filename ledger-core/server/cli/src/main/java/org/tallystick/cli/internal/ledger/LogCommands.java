package org.tallystick.cli.internal.ledger;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.cli.internal.command.AccountNames;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.Call;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.contract.store.WriteAccess;
import org.tallystick.internal.common.contract.entries.EntryText;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for append-only logs. */
@Command(
        name = "log",
        description = "Append to a log, read it, prove an entry, or export it.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            LogCommands.AppendEntry.class,
            LogCommands.ImportEntries.class,
            LogCommands.AppendChunk.class,
            LogCommands.GetEntry.class,
            LogCommands.ReadEntries.class,
            LogCommands.ShowSize.class,
            LogCommands.WatchEntries.class,
            LogCommands.PollEntries.class,
            LogCommands.ProveEntry.class,
            LogCommands.ExportEntries.class,
            NamedStoreCommand.ShowAccess.class,
            NamedStoreCommand.AllowWriter.class,
            NamedStoreCommand.RevokeWriter.class,
            NamedStoreCommand.AcceptOwner.class,
            NamedStoreCommand.OpenToAll.class,
            NamedStoreCommand.RestrictToWriters.class,
            NamedStoreCommand.TransferName.class
        })
public final class LogCommands implements NamedStoreCommand.Family {
    @Override
    public Call<Void> setWriter(String name, AccountId account, boolean allowed) {
        return new LogContract.SetWriter(name, account, allowed);
    }

    @Override
    public Call<Void> setOpen(String name, boolean open) {
        return new LogContract.SetOpen(name, open);
    }

    @Override
    public Call<Void> setOwner(String name, AccountId owner) {
        return new LogContract.SetOwner(name, owner);
    }

    @Override
    public Call<Void> acceptOwner(String name, AccountId owner) {
        return new LogContract.AcceptOwner(name, owner);
    }

    @Override
    public Optional<WriteAccess> access(RunningNode node, String name) {
        return node.ledger().log(name).access().join();
    }

    private static String lineOf(LogEntry entry, AccountNames accounts) {
        return entry.index() + " " + ValueJson.scalar(entry.time()) + " " + accounts.show(entry.sender()) + " "
                + NamedStoreCommand.inLine(entry.content());
    }

    @Command(name = "append", description = "Append an entry. The first one creates the log.")
    static final class AppendEntry extends NamedStoreCommand.Write {
        @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT", description = "The content, such as JSON.")
        private String text;

        @Option(names = "--if-index", paramLabel = "INDEX", description = "Only if the entry gets this index.")
        private Long expectedIndex;

        @Mixin
        private ContentOptions source;

        @Override
        public List<String> argsForNode(List<String> typed, CallerFiles files) throws IOException {
            return source.argsForNode(typed, files);
        }

        @Override
        Reply execute(RunningNode node) {
            Call<Long> call = new LogContract.Append(name, source.content(text), Optional.ofNullable(expectedIndex));
            return send(node, call, index -> "Index: " + index);
        }
    }

    @Command(name = "import", description = "Append each line of a file as an entry, in order.")
    static final class ImportEntries extends ImportCommand {
        @Override
        String checkCommand(String name) {
            return "log read " + name;
        }
    }

    @Command(name = ImportChunkCommand.NAME, hidden = true)
    static final class AppendChunk extends ImportChunkCommand<LogContract.Append, LogContract.Indexes> {
        @Override
        LogContract.Append parse(String line) {
            return new LogContract.Append(name, line);
        }

        @Override
        int maxBatchSize() {
            return LogContract.MAX_BATCH_SIZE;
        }

        @Override
        Call<LogContract.Indexes> batchOf(List<LogContract.Append> writes, Bytes nonce, Optional<Hash> after) {
            List<LogContract.NewEntry> entries = writes.stream()
                    .map(write -> new LogContract.NewEntry(write.content(), Optional.empty()))
                    .toList();
            return new LogContract.AppendAll(name, entries, nonce, after);
        }
    }

    /** A command about an entry that must exist. */
    abstract static class EntryCommand extends NamedStoreCommand.Read {
        @Parameters(index = "1", paramLabel = "INDEX", description = "The index of the entry, from 0.")
        long index;

        final LogEntry requireEntry(RunningNode node) {
            return node.ledger()
                    .log(name)
                    .get(index)
                    .join()
                    .orElseThrow(() -> notFound("there is no entry " + index + " in the log " + name));
        }
    }

    @Command(name = "get", description = "Print the content of an entry; --json adds sender and time.")
    static final class GetEntry extends EntryCommand {
        @Override
        Reply execute(RunningNode node) {
            LogEntry entry = requireEntry(node);
            return new Reply(Exit.OK, asText(entry.content()), EntryText.json(entry));
        }
    }

    @Command(name = "prove", description = "Write a proof of an entry into a new file.")
    static final class ProveEntry extends EntryCommand {
        @Parameters(index = "2", paramLabel = "FILE", description = "The proof.")
        private Path file;

        @Mixin
        private LinkOption link;

        @Override
        Reply execute(RunningNode node) throws IOException {
            requireEntry(node);
            return writeProof(
                    file,
                    node.ledger().log(name).prove(index, link::applyTo).join().toBytes());
        }
    }

    @Command(name = "export", description = "Write entries with their proof into a new file, for check-export.")
    static final class ExportEntries extends NamedStoreCommand.Read {
        @Parameters(index = "1", paramLabel = "FILE", description = "The export.")
        private Path file;

        @Mixin
        private EntryRangeOptions range;

        @Override
        public Closeable whileRunning(CommandContext program) throws IOException {
            return ExportProgress.show(program, file);
        }

        @Override
        Reply execute(RunningNode node) {
            requireExists(node);
            String openEnd = range.describeOpenEnd(node.ledger().head().timestamp());
            long count = range.export(
                    node.ledger().log(name), file, (written, total) -> ExportProgress.report(file, written, total));
            return Reply.ok(file + " contains " + count + (count == 1 ? " entry" : " entries") + "." + openEnd
                            + " Verify it with tallystick check-export.")
                    .with("file", file)
                    .with("entries", Long.toString(count));
        }
    }

    @Command(name = "read", description = "List entries: index, time, sender and content.")
    static final class ReadEntries extends NamedStoreCommand.Read {
        @Mixin
        private EntryRangeOptions range;

        @Option(names = "--limit", paramLabel = "N", description = "At most 500. Default: ${DEFAULT-VALUE}.")
        private int limit = 100;

        @Override
        Reply execute(RunningNode node) {
            requireExists(node);
            LogContract.Page page = range.read(node.ledger().log(name), limit);
            AccountNames accounts = node.accounts();
            String lines = page.entries().stream()
                    .map(entry -> lineOf(entry, accounts))
                    .collect(Collectors.joining("\n"));
            return Reply.ok(lines
                            + page.next()
                                    .map(next -> "\nMore: --from " + next + range.endOption())
                                    .orElse(""))
                    .with(
                            "entries",
                            page.entries().stream().map(EntryText::json).toList())
                    .with("next", page.next().map(String::valueOf).orElse(null));
        }
    }

    @Command(name = "size", description = "Print the number of entries.")
    static final class ShowSize extends NamedStoreCommand.Read {
        @Override
        Reply execute(RunningNode node) {
            String size = node.ledger().log(name).size().join().toString();
            return Reply.ok(size).with("value", size);
        }
    }

    @Command(name = "watch", description = "Print entries as they are appended, one per line.")
    static final class WatchEntries extends WatchCommand {
        @Option(names = "--from", paramLabel = "INDEX", description = "The first entry. Default: the next new one.")
        private Long from;

        @Override
        String firstCursor() {
            return from == null ? "" : from.toString();
        }

        @Override
        List<String> pollCommand(String cursor) {
            return List.of("log", "poll", "--json", "--", name, cursor);
        }
    }

    @Command(name = "poll", hidden = true)
    static final class PollEntries extends NamedStoreCommand {
        @Parameters(index = "1")
        private String cursor;

        @Override
        Reply execute(RunningNode node) throws InterruptedException, ExecutionException {
            AppendOnlyLog log = node.ledger().log(name);
            if (cursor.isEmpty()) {
                return WatchCommand.pollReply(List.of(), log.size().join().toString());
            }
            long from = Long.parseLong(cursor);
            CompletableFuture<LogEntry> first = new CompletableFuture<>();
            WatchCommand.awaitFirst(log.subscribe(from, first::complete), first);
            AccountNames accounts = node.accounts();
            List<Reply> items = log.read(from, StoreRecords.MAX_PAGE_SIZE).join().entries().stream()
                    .map(entry -> new Reply(Exit.OK, lineOf(entry, accounts), EntryText.json(entry)))
                    .toList();
            return WatchCommand.pollReply(items, Long.toString(from + items.size()));
        }
    }
}
