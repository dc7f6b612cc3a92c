package org.tallystick.cli.internal.ledger;

import static org.tallystick.cli.internal.ledger.ShowCommands.row;
import static org.tallystick.cli.internal.ledger.ShowCommands.rows;
import static org.tallystick.codec.JsonText.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.command.ValuePrinter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.model.Transaction;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Describes a final transaction, in one line or in full. What no schema describes is shown in hexadecimal. */
public final class TransactionReport {
    private static final int MAX_CALLS_IN_LINE = 3;
    private static final int MAX_REASON_IN_LINE = 200;

    private final RunningNode node;
    private final ValuePrinter printer;
    private final FinalBlock block;
    private final Transaction body;
    private final Receipt receipt;

    /** The calls of a batch, or of an order's step. */
    private final List<Part> parts;

    TransactionReport(RunningNode node, ValuePrinter printer, FinalBlock block, int index) {
        this.node = node;
        this.printer = printer;
        this.block = block;
        this.body = block.block().transactions().get(index).body();
        this.receipt = block.receipts().get(index);
        this.parts = Stream.concat(BatchContract.partsOf(body).stream(), ApprovalsContract.partsOf(body).stream())
                .toList();
    }

    /** Returns the id, the sender, the calls and the outcome. The reason comes last, so that it cannot pass for any of them. */
    String line() {
        String called = parts.isEmpty()
                ? nameOf(body.contract().name(), body.call())
                : parts.stream()
                                .limit(MAX_CALLS_IN_LINE)
                                .map(part -> nameOf(part.contract(), part.call()))
                                .collect(Collectors.joining(" + "))
                        + (parts.size() > MAX_CALLS_IN_LINE
                                ? " + " + (parts.size() - MAX_CALLS_IN_LINE) + " more"
                                : "");
        return receipt.transactionId() + "  " + printer.accounts().show(body.sender()) + "  " + SafeText.line(called)
                + "  " + SafeText.line(outcome(), MAX_REASON_IN_LINE);
    }

    String lineWithBlock() {
        return "Block " + block.height() + "  " + line();
    }

    private String nameOf(String contract, Bytes call) {
        return contract
                + decode(contract, call).map(value -> "." + value.type().name()).orElse("");
    }

    private Optional<SchemaDecoder> decoderOf(String contract) {
        return Optional.ofNullable(node.ledger().state().schemas().get(contract));
    }

    private Optional<RecordValue> decode(String contract, Bytes call) {
        Optional<SchemaDecoder> decoder = decoderOf(contract);
        try {
            return decoder.isEmpty()
                    ? Optional.empty()
                    : Optional.of(decoder.get().call(call));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private String outcome() {
        if (receipt.outcome() instanceof Outcome.Reverted why) {
            return "reverted: "
                    + Exit.reverted(Optional.of(why), why.code(), printer.reason(why, /* withNames= */ true))
                            .getMessage();
        } else if (receipt.outcome() instanceof Outcome.Failed failed) {
            return "failed: " + failed.cause();
        } else if (receipt.outcome() instanceof Outcome.Repeated repeated) {
            return "had no effect, since it repeats " + repeated.firstTransactionId();
        }
        return hasFailedStep(receipt) ? "recorded that its step has failed" : "succeeded";
    }

    private String status() {
        if (receipt.outcome() instanceof Outcome.Reverted) {
            return "REVERTED";
        } else if (receipt.outcome() instanceof Outcome.Failed) {
            return "FAILED";
        }
        return receipt.succeeded() ? "SUCCEEDED" : "REPEATED";
    }

    Map<String, Object> summaryAsJson() {
        return object(
                "id", receipt.transactionId(),
                "height", Long.toString(block.height()),
                "index", receipt.index(),
                "sender", body.sender(),
                "contract", body.contract().name(),
                "status", status());
    }

    Reply reply() {
        List<String> lines = new ArrayList<>(List.of(
                row("Transaction", receipt.transactionId()),
                row(
                        "Block",
                        block.height() + " at " + ValueJson.scalar(block.timestamp()) + ", index " + receipt.index()),
                row("Sender", printer.accounts().annotate(body.sender().toString())),
                row("Sequence", body.sequence() + " in lane " + body.lane())));
        lines.add(row(
                "Call",
                parts.isEmpty()
                        ? format(body.contract().name(), body.call())
                        : nameOf(body.contract().name(), body.call())));
        for (int i = 0; i < parts.size(); i++) {
            lines.add(row(
                    "Part " + (i + 1),
                    format(parts.get(i).contract(), parts.get(i).call())));
        }
        lines.add(row("Outcome", outcome()));
        Optional<Result> result = result();
        result.ifPresent(found -> lines.add(
                row("Result", ValuePrinter.json(found.type(), printer.shown(body.contract(), null, found.value())))));
        lines.addAll(rows(
                "Nested calls",
                receipt.calls().stream().map(TransactionReport::format).toList()));
        lines.addAll(rows("Events", receipt.events().stream().map(this::format).toList()));
        lines.add(row("Resources", receipt.resourcesUsed() + " of " + body.resourceLimit()));
        receipt.fee()
                .ifPresent(paid -> lines.add(row(
                        "Fee", paid.amount() + ", paid by " + printer.accounts().show(paid.payer()))));
        return new Reply(Exit.OK, String.join("\n", lines), json(result));
    }

    private Map<String, Object> json(Optional<Result> result) {
        Map<String, Object> json = summaryAsJson();
        json.putAll(object(
                "time", ValueJson.scalar(block.timestamp()),
                "lane", body.lane(),
                "sequence", Long.toString(body.sequence()),
                "call", toJson(body.contract().name(), body.call()),
                "parts",
                        parts.stream()
                                .map(part -> toJson(part.contract(), part.call()))
                                .toList(),
                "value",
                        result.map(found -> ValueJson.write(found.type(), found.value()))
                                .orElse(null),
                "calls", receipt.calls().stream().map(TransactionReport::toJson).toList(),
                "events", receipt.events().stream().map(node::toJson).toList(),
                "resourcesUsed", Long.toString(receipt.resourcesUsed())));
        receipt.fee().ifPresent(paid -> json.putAll(object("fee", paid.amount().toString(), "payer", paid.payer())));
        if (receipt.outcome() instanceof Outcome.Reverted why) {
            json.putAll(
                    Exit.reverted(Optional.of(why), why.code(), printer.reason(why, /* withNames= */ false)).members);
        } else if (receipt.outcome() instanceof Outcome.Failed failed) {
            json.put("reason", failed.cause());
        } else if (receipt.outcome() instanceof Outcome.Repeated repeated) {
            json.put("repeatOf", repeated.firstTransactionId());
        }
        return json;
    }

    private Map<String, Object> toJson(String contract, Bytes call) {
        return decode(contract, call)
                .map(value -> object(
                        "contract",
                        contract,
                        "name",
                        value.type().name(),
                        "value",
                        ValueJson.write(value.type(), value)))
                .orElseGet(() -> object("contract", contract, "encoded", call.toHex()));
    }

    private String format(String contract, Bytes call) {
        return contract
                + decode(contract, call)
                        .map(value -> "." + printer.format(value))
                        .orElse(" " + call.toHex());
    }

    /** Indents a call below the one that made it. */
    private static String format(NestedCall call) {
        return "  ".repeat(call.depth() - 1) + call.caller() + " > " + call.contract() + "."
                + RecordValue.show(call.name());
    }

    private static Map<String, Object> toJson(NestedCall call) {
        return object(
                "depth", call.depth(),
                "caller", call.caller().name(),
                "contract", call.contract().name(),
                "name", call.name(),
                "firstEvent", call.firstEvent(),
                "eventCount", call.eventCount());
    }

    private String format(ContractEvent event) {
        return event.contract() + "."
                + node.decode(event)
                        .map(printer::format)
                        .orElseGet(() -> RecordValue.show(event.name()) + " "
                                + event.data().toHex());
    }

    /** What a call has returned. */
    public record Result(FieldType type, Object value) {
        /** Returns empty unless the schema describes the call and its result. */
        public static Optional<Result> decode(SchemaDecoder decoder, Bytes call, Bytes encoded) {
            try {
                RecordValue decoded = decoder.call(call);
                Object value = decoder.answer(decoded, encoded);
                return decoder.schema().calls().stream()
                        .filter(operation ->
                                operation.type().name().equals(decoded.type().name()))
                        .findFirst()
                        .map(operation -> new Result(operation.answer(), value));
            } catch (MalformedException e) {
                return Optional.empty();
            }
        }
    }

    /** Returns what a single call has returned, unless that is nothing. */
    private Optional<Result> result() {
        return receipt.outcome()
                .returnValue()
                .filter(encoded -> parts.isEmpty() && encoded.size() > 0)
                .map(encoded -> decoderOf(body.contract().name())
                        .flatMap(decoder -> Result.decode(decoder, body.call(), encoded))
                        .orElseGet(() -> new Result(new FieldType.Data(Outcome.MAX_RESULT), encoded)));
    }

    /** The transaction that runs an order step succeeds even if the step reverts. */
    public static boolean hasFailedStep(Receipt receipt) {
        return receipt.events().stream()
                .anyMatch(event -> event.contract().equals(ApprovalsContract.ID)
                        && event.name().equals(ApprovalsContract.StepFailed.class.getSimpleName()));
    }
}
