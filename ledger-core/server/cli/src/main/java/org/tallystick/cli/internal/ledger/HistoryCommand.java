package org.tallystick.cli.internal.ledger;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.api.AsOf;
import org.tallystick.api.BlockRange;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.cli.internal.command.AccountNames;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.command.ValueParser;
import org.tallystick.cli.internal.command.ValuePrinter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema.Table;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.decoder.SchemaDecoder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints one page of the history of a key, or its value at a height or a time. */
@Command(name = "history", description = "List the changes of a key, newest first.")
public final class HistoryCommand implements Remote {
    @Parameters(
            paramLabel = "CONTRACT TABLE KEY",
            hideParamSyntax = true,
            description =
                    "Give a key with several fields as FIELD=VALUE... Omit trailing arguments to list the choices.")
    private List<String> args = new ArrayList<>();

    @Option(names = "--limit", paramLabel = "N", description = "The most changes to list, up to 1000. Default: 100.")
    private int limit = HistoryQuery.DEFAULT_LIMIT;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue after an earlier page.")
    private String after;

    @Option(names = "--partial", description = "List the changes even if this node lacks those of some blocks.")
    private boolean allowsPartial;

    @Mixin
    private AsOfOption asOfOption;

    @Mixin
    private RunningNode.BarrierOption barrier;

    @Override
    public Reply run(RunningNode node) throws MalformedException {
        barrier.await(node);
        SchemaDecoder decoder = node.decoder(args.isEmpty() ? "" : args.get(0));
        Table table = tableIn(decoder);
        Bytes key = ContractCommands.parseKey(decoder, table, args.subList(2, args.size()), new ValueParser(node));
        HistoryQuery<Bytes> query = HistoryQuery.encoded(decoder.schema().contract(), table.name(), key)
                .limit(limit);
        Optional<AsOf> asOf = asOfOption.value();
        return asOf.isPresent()
                ? valueAsOf(node, query, asOf.get())
                : page(node, allowsPartial ? query.allowPartial() : query);
    }

    private Reply valueAsOf(RunningNode node, HistoryQuery<Bytes> query, AsOf asOf) throws MalformedException {
        if (after != null) {
            throw Exit.USAGE.because("--as-of prints one value, so it takes no --after");
        }
        Optional<Bytes> found = node.ledger().valueAsOf(query, asOf).join();
        if (found.isEmpty()) {
            return Reply.ok("This key had no value as of " + asOf + ".").with("exists", false);
        }
        Row row = Row.of(node, new ValuePrinter(node), query, found);
        return Reply.ok(row.text()).with("exists", true).with("value", row.json());
    }

    /** A table's value as JSON, and as a line for people. */
    private record Row(Object json, String text) {
        /** Looks up the schema again, since the value may be of a version that was released during the read. */
        static Row of(RunningNode node, ValuePrinter printer, HistoryQuery<Bytes> query, Optional<Bytes> value)
                throws MalformedException {
            SchemaDecoder latest = node.decoder(query.contract().name());
            SchemaDecoder.Entry entry = latest.entry(latest.stateKey(query.table(), query.key()), value)
                    .orElseThrow();
            if (entry.value().isEmpty()) {
                return new Row(null, "removed");
            }
            FieldType type = entry.table().value();
            Object shown =
                    printer.shown(query.contract(), entry.key(), entry.value().get());
            return new Row(ValueJson.write(type, entry.value().get()), ValuePrinter.json(type, shown));
        }
    }

    private Reply page(RunningNode node, HistoryQuery<Bytes> query) throws MalformedException {
        KeyHistory<Bytes> page = node.ledger()
                .history(after == null ? query : query.after(after))
                .join();

        ValuePrinter printer = new ValuePrinter(node);
        List<String> lines = new ArrayList<>();
        List<Object> documents = new ArrayList<>();
        for (KeyChange<Bytes> change : page.changes()) {
            Row row = Row.of(node, printer, query, change.value());
            lines.add(lineOf(change, row.text(), printer.accounts()));
            documents.add(documentOf(change, row.json()));
        }
        page.gaps().forEach(gap -> lines.add("This node has no changes from " + gap + "."));
        lines.addAll(notesOn(page));
        Reply reply = Reply.ok(String.join("\n", lines))
                .with("changes", documents)
                .with("recordedFrom", Long.toString(page.recordedFrom()))
                .with(
                        "gaps",
                        page.gaps().stream().map(HistoryCommand::documentOf).toList())
                .with("truncated", page.isTruncated());
        return page.next().map(next -> reply.with("next", next)).orElse(reply);
    }

    private Table tableIn(SchemaDecoder decoder) {
        List<Table> tables = decoder.schema().tables();
        return tables.stream()
                .filter(table -> args.size() > 1 && table.name().equals(args.get(1)))
                .findFirst()
                .orElseThrow(() -> tables.isEmpty()
                        ? Exit.USAGE.because("contract " + decoder.schema().contract() + " has no tables")
                        : Exit.USAGE.because(
                                "name one of these:",
                                tables.stream()
                                        .map(table -> ContractCommands.usage(decoder.schema(), table))
                                        .toList()));
    }

    private static String lineOf(KeyChange<Bytes> change, String value, AccountNames accounts) {
        String origin = change.transaction()
                .map(id -> "transaction " + id + " from "
                        + accounts.show(change.sender().orElseThrow()))
                .orElse("written by the " + change.origin().name().toLowerCase(Locale.ROOT));
        return "Block " + change.height() + " at " + ValueJson.scalar(change.time()) + ", " + origin + "\n  " + value;
    }

    /** The same members as in the HTTP API. */
    private static Map<String, Object> documentOf(KeyChange<Bytes> change, Object value) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("height", Long.toString(change.height()));
        document.put("time", ValueJson.scalar(change.time()));
        document.put("origin", change.origin().name());
        change.transaction().ifPresent(id -> document.put("transaction", id.toString()));
        change.sender().ifPresent(sender -> document.put("sender", sender.toString()));
        document.put("removed", change.isRemoval());
        if (value != null) {
            document.put("value", value);
        }
        return document;
    }

    private static Map<String, Object> documentOf(BlockRange gap) {
        return new TreeMap<>(Map.of("from", Long.toString(gap.from()), "to", Long.toString(gap.to())));
    }

    private List<String> notesOn(KeyHistory<Bytes> page) {
        if (page.next().isPresent()) {
            return List.of("For older changes, add --after " + page.next().get());
        } else if (page.recordedFrom() > 0) {
            return List.of("This node has no changes from before block " + page.recordedFrom()
                    + ". For those, use a node that has executed and retained all blocks.");
        } else if (page.changes().isEmpty() && !page.isTruncated()) {
            return List.of(after == null ? "This key was never written." : "There are no older changes.");
        }
        return List.of();
    }
}
