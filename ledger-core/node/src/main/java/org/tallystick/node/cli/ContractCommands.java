package org.tallystick.node.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.api.QueryResult;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.schema.JsonValueReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.node.cli.Tallystick.Remote;
import org.tallystick.node.cli.Tallystick.Reply;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.SchemaDecoder;
import org.tallystick.schema.ValueJson;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Calls and queries, by the schema. */
final class ContractCommands {
    private static final String WORDS = "CONTRACT NAME FIELD=VALUE...";
    private static final String HELP =
            "Nested fields as a.b=1, lists as JSON. Leave the end out to see what is possible.";

    private ContractCommands() {}

    /** A call or query as it was typed. */
    record Typed(SchemaDecoder decoder, ContractSchema.Operation operation, RecordValue value) {
        static Typed of(
                RunningNode node, List<String> words, Function<ContractSchema, List<ContractSchema.Operation>> kind)
                throws MalformedException {
            SchemaDecoder decoder = node.decoder(words.isEmpty() ? "" : words.get(0));
            List<ContractSchema.Operation> all = kind.apply(decoder.schema());
            ContractSchema.Operation operation = all.stream()
                    .filter(candidate ->
                            words.size() > 1 && candidate.type().name().equalsIgnoreCase(words.get(1)))
                    .findFirst()
                    .orElseThrow(() -> Exit.USAGE.because(
                            "name one of these:",
                            all.stream()
                                    .map(candidate -> candidate.type().name() + usage("", candidate.type()))
                                    .toList()));
            Map<String, String> given = new TreeMap<>();
            for (String word : words.subList(2, words.size())) {
                String[] pair = word.split("=", 2);
                if (pair.length < 2 || given.put("." + pair[0], pair[1]) != null) {
                    throw Exit.USAGE.because("expected each field once as FIELD=VALUE, not " + word);
                }
            }
            try {
                RecordValue value = (RecordValue) take("", operation.type(), given);
                if (!given.isEmpty()) {
                    throw new IllegalArgumentException("there is no field "
                            + Collections.min(given.keySet()).substring(1));
                }
                return new Typed(decoder, operation, value);
            } catch (IllegalArgumentException e) {
                throw Exit.USAGE.because(
                        e.getMessage() + "; write " + operation.type().name() + usage("", operation.type()));
            }
        }

        ContractId contract() {
            return decoder.schema().contract();
        }

        Bytes encoded() {
            return decoder.encode(value);
        }

        Object answer(Bytes bytes) throws MalformedException {
            return ValueJson.write(operation.answer(), decoder.answer(value, bytes));
        }
    }

    private static Object take(String path, FieldType type, Map<String, String> given) throws MalformedException {
        if (type instanceof FieldType.Maybe maybe) {
            return given.keySet().stream().anyMatch(key -> (key + ".").startsWith(path + "."))
                    ? Optional.of(take(path, maybe.of(), given))
                    : Optional.empty();
        }
        String text = given.remove(path);
        if (text == null && type instanceof RecordType record) {
            List<Object> values = new ArrayList<>();
            for (RecordType.Field field : record.fields()) {
                values.add(take(path + "." + field.name(), field.type(), given));
            }
            return new RecordValue(record, values);
        } else if (text == null) {
            throw new IllegalArgumentException(path.substring(1) + " is missing");
        }
        try {
            return isJson(type) ? JsonValueReader.read(type, JsonText.parse(text)) : ValueJson.parse(type, text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(path.substring(1) + ": " + e.getMessage(), e);
        }
    }

    private static boolean isJson(FieldType type) {
        return type instanceof RecordType || type instanceof FieldType.Sequence || type instanceof FieldType.Variant;
    }

    private static String usage(String path, FieldType type) {
        if (type instanceof RecordType record) {
            return record.fields().stream()
                    .map(field -> usage(path + "." + field.name(), field.type()))
                    .collect(Collectors.joining());
        } else if (type instanceof FieldType.Maybe maybe) {
            return " [" + usage(path, maybe.of()).strip() + "]";
        }
        return " " + path.substring(1) + "="
                + (type instanceof FieldType.Choice choice
                        ? String.join("|", choice.values())
                        : type instanceof FieldType.Basic basic
                                ? basic.name()
                                : isJson(type) ? "JSON" : type instanceof FieldType.Data ? "HEX" : "TEXT");
    }

    private static String shown(Object answer) {
        return answer instanceof List<?> list && !list.isEmpty()
                ? list.stream().map(JsonText::compact).collect(Collectors.joining("\n"))
                : answer instanceof Map ? JsonText.compact(answer) : SafeText.line(Objects.toString(answer, "none"));
    }

    @Command(name = "call", description = "Sign a call, and wait until it is final.")
    static final class MakeCall implements Remote {
        @CommandLine.Mixin
        private RunningNode.Signing signing;

        @Parameters(paramLabel = WORDS, hideParamSyntax = true, description = HELP)
        private List<String> words = new ArrayList<>();

        @Override
        public Reply run(RunningNode node) throws MalformedException {
            Typed call = Typed.of(node, words, ContractSchema::calls);
            SubmitResult result =
                    signing.at(node).call(call.contract(), call.encoded()).join();
            Receipt receipt = result.receiptOrThrow();
            if (receipt.outcome() instanceof Outcome.Reverted why) {
                throw node.reverted(why);
            }
            Object answer = call.answer(result.resultOrThrow());
            return Reply.ok(
                    "Final in block " + receipt.height() + " as transaction " + receipt.transactionId() + "."
                            + (answer == null ? "" : " Answer:\n" + shown(answer)),
                    "id",
                    receipt.transactionId(),
                    "height",
                    "" + receipt.height(),
                    "value",
                    answer);
        }
    }

    @Command(name = "query", description = "Ask a contract.")
    static final class AskQuery implements Remote {
        @Parameters(paramLabel = WORDS, hideParamSyntax = true, description = HELP)
        private List<String> words = new ArrayList<>();

        @Override
        public Reply run(RunningNode node) throws MalformedException {
            Typed query = Typed.of(node, words, ContractSchema::queries);
            QueryResult result = node.ledger()
                    .state()
                    .query(query.contract(), query.encoded())
                    .join();
            if (result instanceof QueryResult.Reverted reverted
                    && reverted.reason().isPresent()) {
                throw node.reverted(reverted.reason().get());
            }
            Object answer = query.answer(result.resultOrThrow());
            return Reply.ok(
                    shown(answer),
                    "height",
                    "" + ((QueryResult.Answer) result).at().height(),
                    "value",
                    answer);
        }
    }
}
