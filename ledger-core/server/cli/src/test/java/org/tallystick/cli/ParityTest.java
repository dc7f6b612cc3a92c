package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.codec.JsonText.object;

import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.example.parity.Quirks;
import org.example.parity.Quirks.Quirk;
import org.example.parity.QuirksCaller;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Ledger;
import org.tallystick.api.QueryFailedException;
import org.tallystick.api.RevertedException;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.model.AccountId;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.testkit.ContractTestHarness;

/** The test harness, a node, the HTTP API and the CLI give the same outcome for the same request. */
@Tag("slow")
@Timeout(300)
class ParityTest {
    private static final String ODD = "é😀 \"q\" \\ <b> a=b\n\u001b[2J\u202e";
    private static final Quirks.Run FIRST_OF_BATCH = new Quirks.Run(Quirk.ECHO, "first");
    private static final Seen THROWS = Seen.failure("EXCEPTION");

    @TempDir
    private static Path directory;

    private static ContractTestHarness harness;
    private static RunningNode node;
    private static GatewayCaller http;

    /** How a request reaches the handler. */
    enum Via {
        CALL("quirks", "Run"),
        BATCH("quirks", "Run"),
        QUERY("quirks", "Ask"),
        QUERY_IN_CALL("caller", "RunThere"),
        QUERY_IN_QUERY("caller", "AskThere");

        final String contract;
        final String operation;

        Via(String contract, String operation) {
            this.contract = contract;
            this.operation = operation;
        }

        boolean isQuery() {
            return this == QUERY || this == QUERY_IN_QUERY;
        }
    }

    /**
     * What a client learns.
     *
     * @param text the result, or the message of a revert. A failure has none, as its explanation differs between clients
     * @param events the texts of the events
     * @param call the index of the call that has reverted a batch
     */
    record Seen(String code, Optional<String> text, List<?> events, OptionalInt call) {
        static Seen result(Object value, List<?> events) {
            Optional<?> result = value instanceof Optional<?> optional ? optional : Optional.ofNullable(value);
            return new Seen("", result.map(String.class::cast), events, OptionalInt.empty());
        }

        static Seen failure(String code) {
            return new Seen(code, Optional.empty(), List.of(), OptionalInt.empty());
        }

        static Seen revert(CallLimit limit) {
            return revert(limit.code(), limit.message());
        }

        static Seen revert(String code, String message) {
            return revert(code, message, OptionalInt.empty());
        }

        static Seen revert(String code, String message, OptionalInt call) {
            return List.of("EXCEPTION", "OUT_OF_RESOURCES", "out-of-resources").contains(code)
                    ? failure(code)
                    : new Seen(code, Optional.of(message), List.of(), call);
        }

        static Seen revert(Object code, Object message, Object call) {
            OptionalInt index = call instanceof Number number ? OptionalInt.of(number.intValue()) : OptionalInt.empty();
            return revert((String) code, (String) message, index);
        }
    }

    /** A row of the table. The expected events and index follow from how the request is sent. */
    record Case(Via via, Quirk quirk, String text, Seen outcome) {
        Seen expected() {
            List<String> events = switch (via) {
                case CALL -> List.of(text);
                case BATCH -> List.of(FIRST_OF_BATCH.text(), text);
                default -> List.of();
            };
            boolean hasIndex = via == Via.BATCH && outcome.text().isPresent();
            return outcome.code().isEmpty()
                    ? Seen.result(outcome.text(), events)
                    : new Seen(
                            outcome.code(),
                            outcome.text(),
                            List.of(),
                            hasIndex ? OptionalInt.of(1) : OptionalInt.empty());
        }

        Call<Optional<String>> call() {
            return via == Via.QUERY_IN_CALL ? new QuirksCaller.RunThere(quirk, text) : new Quirks.Run(quirk, text);
        }

        Query<Optional<String>> query() {
            return via == Via.QUERY ? new Quirks.Ask(quirk, text) : new QuirksCaller.AskThere(quirk, text);
        }

        @Override
        public String toString() {
            return quirk + " of " + text.length() + " characters, via " + via;
        }
    }

    static Stream<Case> cases() {
        String code = "ASSET_NOT_FOUND";
        String escaped = "é😀 \"q\" \\ <b> a=b\\u000a\\u001b[2J\\u202e";
        String plain = "Asset x does not exist";
        return Stream.of(
                        everyWay(Quirk.MESSAGE, plain, Seen.revert(code, plain)),
                        everyWay(Quirk.REASON, "word", Seen.revert("Taken", "The word word is taken.")),
                        everyWay(Quirk.ECHO, ODD, Seen.result(ODD, List.of())),
                        everyWay(Quirk.THROW, "secret", THROWS),
                        directly(Quirk.ECHO, "", Seen.result("", List.of())),
                        directly(Quirk.NOTHING, "", Seen.result(null, List.of())),
                        directly(Quirk.NULL, "", THROWS),
                        directly(Quirk.MESSAGE, "", Seen.revert(code, "")),
                        directly(Quirk.MESSAGE, ODD, Seen.revert(code, escaped)),
                        directly(Quirk.MESSAGE, "x".repeat(500), Seen.revert(code, "x".repeat(500))),
                        directly(Quirk.MESSAGE, "😀".repeat(400), Seen.revert(code, "😀".repeat(124) + "...")),
                        directly(Quirk.NULL_MESSAGE, "", Seen.revert(code, "null")),
                        directly(Quirk.BROKEN_MESSAGE, "", Seen.revert(code, "a?b\\u0000c")),
                        atLimit(Quirk.INVALID_CODE, "", CallLimit.INVALID_REVERT_CODE),
                        directly(Quirk.CODE_OF_A_RECORD, "word", THROWS),
                        atLimit(Quirk.REASON, "longer than the field allows", CallLimit.FIELD_TOO_LARGE),
                        Stream.of(
                                new Case(Via.CALL, Quirk.MANY_EVENTS, "", Seen.revert(CallLimit.TOO_MANY_EVENTS)),
                                new Case(Via.BATCH, Quirk.MANY_EVENTS, "", Seen.revert(CallLimit.TOO_MANY_EVENTS)),
                                new Case(Via.CALL, Quirk.LONG_RESULT, "x", Seen.revert(CallLimit.RESULT_TOO_LARGE)),
                                new Case(Via.QUERY, Quirk.LONG_RESULT, "x", Seen.result("x".repeat(5_000), List.of())),
                                new Case(Via.CALL, Quirk.SPIN, "", Seen.failure("OUT_OF_RESOURCES")),
                                new Case(Via.QUERY, Quirk.SPIN, "", Seen.failure("out-of-resources"))))
                .flatMap(cases -> cases);
    }

    private static Stream<Case> everyWay(Quirk quirk, String text, Seen outcome) {
        return Stream.of(Via.values()).map(via -> new Case(via, quirk, text, outcome));
    }

    private static Stream<Case> directly(Quirk quirk, String text, Seen outcome) {
        return Stream.of(Via.CALL, Via.QUERY).map(via -> new Case(via, quirk, text, outcome));
    }

    /** A query has no receipt, so it fails with the exception. */
    private static Stream<Case> atLimit(Quirk quirk, String text, CallLimit limit) {
        return Stream.of(new Case(Via.CALL, quirk, text, Seen.revert(limit)), new Case(Via.QUERY, quirk, text, THROWS));
    }

    @BeforeAll
    static void open() {
        harness = new ContractTestHarness(new Quirks(), new QuirksCaller());
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.toString(),
                        Setting.LISTEN, "127.0.0.1:0",
                        Setting.DEVELOPMENT, "true",
                        Setting.GATEWAY_LISTEN, "127.0.0.1:0",
                        Setting.GATEWAY_PUBLIC, "all",
                        Setting.GATEWAY_WORK_MILLIS, "10000"));
        Ledger ledger = settings.addServices(
                        settings.builder(List.of(new Quirks(), new QuirksCaller())), Optional.empty())
                .open();
        ledger.ready().join();
        node = new RunningNode(ledger, settings);
        http = new GatewayCaller(ledger);
    }

    @AfterAll
    static void close() {
        node.ledger().close();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void allClientsSeeTheSame(Case request) throws Exception {
        assertThat(inHarness(request)).as("harness").isEqualTo(request.expected());
        assertThat(onNode(request)).as("node").isEqualTo(request.expected());
        assertThat(overHttp(request)).as("HTTP").isEqualTo(request.expected());
        assertThat(inCli(request)).as("CLI").isEqualTo(request.expected());
    }

    @Test
    void theCliPrintsTheMessageAndAProofHasIt() throws Exception {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        cli(out, err, "call", "quirks", "Run", "quirk=MESSAGE", "text=Asset x does not exist", "--json");

        assertThat(err.toString()).startsWith("tallystick: ASSET_NOT_FOUND: Asset x does not exist. The call had no");
        cli(out, err, "prove", "revert.proof", (String)
                GatewayCaller.parse(out.toString()).get("id"));
        new TallystickCli(CallerFiles.in(directory), Map.of(), out, err, Optional.empty())
                .execute("check-proof", "revert.proof", "--trust", "genesis.json", "--accept-one-signer");
        assertThat(out.toString()).contains("by the contract quirks: ASSET_NOT_FOUND: \"Asset x does not exist\"");
    }

    private static Seen inHarness(Case request) {
        AccountId alice = harness.account("alice");
        Call<Optional<String>> call = request.call();
        try {
            if (request.via().isQuery()) {
                return Seen.result(harness.query(request.query()), List.of());
            }
            Optional<String> result = request.via() == Via.BATCH
                    ? harness.call(alice, CallBatch.of(FIRST_OF_BATCH, call)).of(call)
                    : harness.call(alice, call);
            return Seen.result(result, textsOf(harness.events()));
        } catch (ContractRevert e) {
            // The harness gives a test the record of a reason, and a node also its label.
            String message = e.reason()
                    .map(reason -> "The word " + ((Quirks.Taken) reason).text() + " is taken.")
                    .orElse(e.getMessage());
            // For a limit, it gives the message of the exception, which has more details.
            message = CallLimit.withCode(e.code()).map(CallLimit::message).orElse(message);
            return Seen.revert(e.code(), message, e.call());
        } catch (IllegalArgumentException | IllegalStateException e) {
            return Stream.of("OUT_OF_RESOURCES", "out-of-resources")
                    .filter(e.getMessage()::contains)
                    .map(Seen::failure)
                    .findFirst()
                    .orElse(THROWS);
        }
    }

    private static Seen onNode(Case request) {
        AccountClient account = node.settings().client(node.ledger());
        Call<Optional<String>> call = request.call();
        try {
            if (request.via().isQuery()) {
                return Seen.result(node.ledger().query(request.query()).join(), List.of());
            } else if (request.via() == Via.BATCH) {
                CallOutcome<BatchContract.Results> results = account.callForOutcome(CallBatch.of(FIRST_OF_BATCH, call))
                        .join();
                return Seen.result(results.resultOrThrow().of(call), textsOf(results.events()));
            }
            CallOutcome<Optional<String>> result = account.callForOutcome(call).join();
            return Seen.result(result.resultOrThrow(), textsOf(result.events()));
        } catch (RevertedException | CompletionException e) {
            Throwable failure = e instanceof CompletionException ? e.getCause() : e;
            if (failure instanceof RevertedException reverted) {
                return Seen.revert(reverted.code(), withoutPlace(reverted.getMessage()), reverted.call());
            }
            assertThat(failure).isInstanceOf(QueryFailedException.class);
            return THROWS;
        }
    }

    private static Seen overHttp(Case request) throws Exception {
        Via via = request.via();
        Map<String, Object> fields = object("quirk", request.quirk().name(), "text", request.text());
        if (via.isQuery()) {
            Map<?, ?> answer = http.post("contracts/" + via.contract + "/queries/" + via.operation, fields);
            assertThat(answer.toString()).doesNotContain("secret");
            return answer.containsKey("reason")
                    ? Seen.revert(answer.get("reason"), answer.get("detail"), (Object) null)
                    : Seen.result(answer.get("value"), List.of());
        }
        List<?> parts = Stream.of(object("quirk", "ECHO", "text", FIRST_OF_BATCH.text()), fields)
                .map(value -> object("contract", via.contract, "name", via.operation, "value", value))
                .toList();
        Map<?, ?> transaction = via == Via.BATCH
                ? http.transact("batches", "calls", parts)
                : http.transact("contracts/" + via.contract + "/calls/" + via.operation, "call", fields);
        Map<?, ?> receipt = (Map<?, ?>) transaction.get("receipt");
        assertThat(receipt).as("%s", transaction).isNotNull();
        if (receipt.get("revert") instanceof Map<?, ?> revert) {
            return Seen.revert(
                    revert.get("name"), withoutPlace(transaction.get("detail")), receipt.get("revertedPart"));
        } else if (transaction.get("status").equals("FAILED")) {
            return Seen.failure((String) transaction.get("detail"));
        }
        Map<?, ?> answered = via == Via.BATCH ? (Map<?, ?>) ((List<?>) receipt.get("parts")).get(1) : receipt;
        return Seen.result(answered.get("result"), textsInJson(receipt.get("events")));
    }

    private static Seen inCli(Case request) throws Exception {
        Via via = request.via();
        List<String> args = new ArrayList<>(List.of("--json", via.isQuery() ? "query" : "call"));
        if (via == Via.BATCH) {
            args.addAll(List.of("quirks", "Run", "quirk=ECHO", "text=" + FIRST_OF_BATCH.text(), "+"));
        }
        args.addAll(List.of(via.contract, via.operation, "quirk=" + request.quirk(), "text=" + request.text()));
        StringWriter out = new StringWriter();
        Exit exit = cli(out, new StringWriter(), args.toArray(String[]::new));
        Map<?, ?> reply = GatewayCaller.parse(out.toString());
        if (exit == Exit.OK) {
            Object value = via == Via.BATCH ? ((List<?>) reply.get("value")).get(1) : reply.get("value");
            return Seen.result(value, via.isQuery() ? List.of() : textsInJson(reply.get("events")));
        }
        assertThat(exit).as("%s", reply).isEqualTo(Exit.REJECTED);
        return Seen.revert(reply.get("reason"), reply.get("message"), reply.get("revertedPart"));
    }

    private static Exit cli(StringWriter out, StringWriter err, String... args) {
        return Exit.values()[
                new TallystickCli(CallerFiles.in(directory), Map.of(), out, err, Optional.of(node)).execute(args)];
    }

    private static String withoutPlace(Object message) {
        return ((String) message).replaceFirst("^call 2: ", "");
    }

    private static List<String> textsOf(List<Event> events) {
        return events.stream().map(event -> ((Quirks.Ran) event).text()).toList();
    }

    private static List<?> textsInJson(Object events) {
        return ((List<?>) events)
                .stream()
                        .map(event -> ((Map<?, ?>) ((Map<?, ?>) event).get("value")).get("text"))
                        .toList();
    }
}
