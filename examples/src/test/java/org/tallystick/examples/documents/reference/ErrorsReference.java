package org.tallystick.examples.documents.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.documents.reference.MarkdownTable.code;
import static org.tallystick.examples.documents.reference.MarkdownTable.plain;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.VariableTree;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.Rejection;
import org.tallystick.ballot.Relay;
import org.tallystick.examples.documents.reference.PublishedSources.Element;
import org.tallystick.examples.modules.MavenModule;
import org.tallystick.gateway.internal.response.ProblemType;

/** Generates the tables of errors from the Javadoc of their enum constants, records and exception classes. */
final class ErrorsReference {
    private static final Pattern EXCEPTION = Pattern.compile("class (\\w+) extends \\w*(?:Exception|Error)\\b");
    private static final String RUNBOOK = "run/operating.md";

    private final PublishedSources sources;

    ErrorsReference(PublishedSources sources) {
        this.sources = sources;
    }

    Map<String, String> blocks() throws IOException {
        Map<String, MarkdownTable> tables = new HashMap<>();
        tables.put("rejections", withRetries(sources.constants("Rejection", "Reason"), ErrorsReference::isTransient));
        tables.put("failures", withRemedies(sources.constants("Outcome", "Cause"), Element::name));
        tables.put("http", httpErrors());
        tables.put(
                "http-anchor", withRetries(sources.constants("AnchorRoutes", "AnchorProblem"), ErrorsReference::retry));
        tables.put("http-ballot", ballotVerdicts());
        tables.put("proofs", meanings(sources.constants("VerificationResult", "Reason")));
        tables.put("exceptions", withRetries(publicExceptions(), ErrorsReference::retry));
        tables.put("storage", meanings(sources.constants("StorageException", "Kind")));
        tables.put("states", meanings(sources.constants("Health", "State")));
        tables.put("causes", causes());
        Map<String, String> blocks = new HashMap<>();
        tables.forEach((name, table) -> blocks.put(name, table.toString()));
        return blocks;
    }

    /** Returns the table of the application kit's sign-in errors. */
    String signInErrors() throws IOException {
        return withRemedies(sources.constants("SignInFailure", "SignInFailure"), ErrorsReference::firstArgument)
                .toString();
    }

    private static MarkdownTable meanings(List<Element> errors) {
        MarkdownTable table = new MarkdownTable("code", "meaning");
        errors.forEach(
                error -> table.add(code(error.name()), error.description().meaning()));
        return table;
    }

    private static MarkdownTable withRemedies(List<Element> errors, Function<Element, String> codeOf) {
        MarkdownTable table = new MarkdownTable("code", "meaning", "remedy");
        for (Element error : errors) {
            table.add(
                    code(codeOf.apply(error)),
                    error.description().meaning(),
                    error.description().remedy());
        }
        return table;
    }

    private static MarkdownTable withRetries(List<Element> errors, Function<Element, String> retryOf) {
        MarkdownTable table = new MarkdownTable("name", "meaning", "retry", "remedy");
        for (Element error : errors) {
            table.add(
                    code(error.name()),
                    error.description().meaning(),
                    retryOf.apply(error),
                    error.description().remedy());
        }
        return table;
    }

    private static String retry(Element error) {
        return error.description().retry();
    }

    private static String isTransient(Element reason) {
        return new Rejection(Rejection.Reason.valueOf(reason.name()), "").isTransient() ? "yes" : "no";
    }

    private static String firstArgument(Element constant) {
        NewClassTree creation = (NewClassTree) ((VariableTree) constant.tree()).getInitializer();
        return PublishedSources.literal(creation.getArguments().get(0)).orElseThrow();
    }

    private MarkdownTable httpErrors() {
        assertThat(sources.elements(MethodInvocationTree.class, "RouteException.")
                        .filter(call -> call.name().startsWith("RouteException."))
                        .map(call -> ((MethodInvocationTree) call.tree())
                                .getArguments()
                                .get(0))
                        .flatMap(reason -> PublishedSources.literal(reason).stream()))
                .as("reasons of a RouteException that are not in an enum, from which the reference is generated")
                .isEmpty();
        MarkdownTable table = new MarkdownTable("status", "reason", "meaning", "retry", "remedy");
        for (Element constant : sources.constants("ProblemType", "ProblemType")) {
            ProblemType type = ProblemType.valueOf(constant.name());
            Description description = constant.description();
            table.add(
                    Integer.toString(type.status().code()),
                    code(type.reason()),
                    description.meaning(),
                    description.retry(),
                    description.remedy());
        }
        return table;
    }

    private static MarkdownTable ballotVerdicts() {
        MarkdownTable table = new MarkdownTable("reason", "meaning");
        Stream.of(Relay.Verdict.values())
                .filter(verdict -> verdict != Relay.Verdict.RECORDED)
                .forEach(verdict -> table.add(code(verdict), plain(verdict.meaning())));
        return table;
    }

    /** Returns the exceptions in the API listings, except those of the test kit. */
    private List<Element> publicExceptions() throws IOException {
        List<String> names = new ArrayList<>();
        for (MavenModule module : MavenModule.all()) {
            if (Files.exists(module.resolve("api.txt")) && !module.artifactId().equals("tallystick-testkit")) {
                EXCEPTION
                        .matcher(Files.readString(module.resolve("api.txt")))
                        .results()
                        .forEach(found -> names.add(found.group(1)));
            }
        }
        return names.stream()
                .sorted()
                .flatMap(name -> sources.elements(ClassTree.class, "class " + name + " ")
                        .filter(type -> type.name().equals(name)))
                .toList();
    }

    private MarkdownTable causes() throws IOException {
        List<String> entries = List.of(
                Files.readString(ReferencePagesTest.DOCUMENTS.resolve(RUNBOOK)).split("\n## "));
        MarkdownTable table = new MarkdownTable("cause", "meaning", "runbook entry");
        for (Element cause : sources.constants("Health", "Cause")) {
            String heading = entries.stream()
                    .filter(entry -> entry.matches("(?s).*\\*\\*Causes?:\\*\\*[^.]*" + code(cause.name()) + ".*"))
                    .flatMap(String::lines)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("the runbook has no entry for " + cause.name()));
            table.add(
                    code(cause.name()),
                    cause.description().meaning(),
                    Description.link(RUNBOOK, Optional.of(Description.anchorOf(heading))));
        }
        return table;
    }
}
