package org.tallystick.cli;

import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.ledger.ContractCommands;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.client.CallDefaults;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Checks a command against the CLI's picocli model and the schemas of the bundled contracts, without running it. A word in capitals
 * stands for any value, and an ellipsis for any further arguments. Not thread-safe.
 */
final class CommandSyntax {
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z_:,]*|.*[…$].*");

    /** The contracts of the guides' examples, whose schemas this module lacks. */
    private static final Pattern EXAMPLES =
            Pattern.compile("(guestbook|garage|transports|school-costs|poll Vote choice=).*");

    private final CommandLine parser = new TallystickCli(
                    CallerFiles.in(Path.of("")), Map.of(), Writer.nullWriter(), Writer.nullWriter(), Optional.empty())
            .parser()
            .registerConverter(Path.class, name -> Path.of("file")) // a wildcard is no valid path on Windows
            .registerConverter(Hash.class, text -> isPlaceholder(text) ? Hash.ZERO : Hash.fromHex(text));
    private final Map<String, ContractSchema> schemas = new HashMap<>();

    /** The forms of each change of {@code propose}, and of each action of {@code stake}, as their help gives them. */
    private final List<List<String>> changes;

    private final List<List<String>> stakeActions;

    CommandSyntax() {
        collectErrors(parser);
        Stream.<RecordContract>of(
                        new AccessContract(),
                        new AccountsContract(),
                        new ApprovalsContract(),
                        new AttachmentsContract(),
                        new BridgeContract(),
                        new FeesContract(),
                        new GovernanceContract(),
                        new KeyValueContract(),
                        new LogContract(),
                        new MembersContract(),
                        new RegistryContract(),
                        new StakingContract(),
                        new TokenContract(),
                        new Anchors(),
                        new Notary(),
                        new Poll())
                .forEach(contract ->
                        schemas.put(contract.id().name(), contract.codec().schema()));
        changes = Stream.of(spec("propose").usageMessage().footer())
                .filter(line -> line.startsWith("  "))
                .map(line -> List.of(line.strip().split("  +", -1)[0].split(" ")))
                .toList();
        String actions = spec("stake").positionalParameters().get(0).description()[0];
        stakeActions = Stream.of(actions.substring(0, actions.indexOf('.')).split(", (or )?"))
                .map(action -> List.of(action.split(" ")))
                .toList();
    }

    private static void collectErrors(CommandLine command) {
        command.getCommandSpec().parser().collectErrors(true);
        command.getSubcommands().values().forEach(CommandSyntax::collectErrors);
    }

    private CommandSpec spec(String command) {
        return parser.getSubcommands().get(command).getCommandSpec();
    }

    CommandSpec root() {
        return parser.getCommandSpec();
    }

    /** The names of the changes of {@code propose}. */
    List<String> changeNames() {
        return changes.stream().map(form -> form.get(0)).toList();
    }

    /**
     * Returns what is wrong with a command.
     *
     * @param isComplete false for running text, which may name a command, option or call without the arguments
     */
    List<String> problemsOf(List<String> args, boolean isComplete) {
        boolean hasEllipsis = args.contains("…");
        ParseResult result =
                parser.parseArgs(args.stream().filter(arg -> !arg.equals("…")).toArray(String[]::new));
        List<Exception> errors = new ArrayList<>(result.errors());
        while (result.hasSubcommand()) {
            result = result.subcommand();
            errors.addAll(result.errors());
        }
        List<String> operands = result.matchedPositionals().stream()
                .distinct()
                .flatMap(positional -> positional.originalStringValues().stream())
                .toList();
        boolean mayOmit = hasEllipsis || (!isComplete && operands.isEmpty());
        List<String> problems = new ArrayList<>();
        errors.stream()
                .filter(error -> !isExcused(error, mayOmit))
                .map(Exception::getMessage)
                .distinct()
                .forEach(problems::add);
        if (problems.isEmpty() && !operands.isEmpty()) {
            checkOperands(result.commandSpec().qualifiedName(), operands, isComplete && !hasEllipsis, problems);
        }
        return problems;
    }

    private static boolean isExcused(Exception error, boolean mayOmit) {
        if (error instanceof CommandLine.MissingParameterException) {
            return mayOmit;
        }
        return error instanceof CommandLine.ParameterException invalid
                && invalid.getValue() != null
                && isPlaceholder(invalid.getValue());
    }

    static boolean isPlaceholder(String word) {
        return PLACEHOLDER.matcher(word).matches();
    }

    private void checkOperands(String command, List<String> operands, boolean isComplete, List<String> problems) {
        for (List<String> part : ContractCommands.splitAtPlus(operands)) {
            List<String> rest = part.subList(1, part.size());
            switch (command.replace("tallystick ", "")) {
                case "call" -> checkOperation(part, CommandSyntax::calls, isComplete, problems);
                case "query" -> checkOperation(part, CommandSyntax::queries, isComplete, problems);
                case "history" -> checkOperation(part, CommandSyntax::tables, isComplete, problems);
                case "stake" -> checkForm(part, stakeActions, isComplete, problems);
                case "prove" -> {
                    boolean isOfHistory = rest.size() == 2 && rest.get(0).equals("history");
                    if (rest.size() > 1 && !isOfHistory) {
                        checkOperation(rest, CommandSyntax::queries, isComplete, problems);
                    }
                }
                case "propose" -> {
                    if (part.get(0).equals("call")) {
                        checkOperation(rest, CommandSyntax::calls, isComplete, problems);
                    } else {
                        checkForm(part, changes, isComplete, problems);
                    }
                }
                default -> {}
            }
        }
    }

    private static void checkForm(
            List<String> args, List<List<String>> forms, boolean isComplete, List<String> problems) {
        boolean matches = forms.stream()
                .filter(form -> form.get(0).equals(args.get(0)))
                .anyMatch(form -> (!isComplete && args.size() == 1)
                        || (args.size() <= form.size()
                                && args.size()
                                        >= form.stream()
                                                .filter(word -> !word.startsWith("["))
                                                .count()));
        if (!matches && !isPlaceholder(args.get(0))) {
            problems.add("there is no form " + args);
        }
    }

    private static Map<String, FieldType> calls(ContractSchema schema) {
        return byName(schema.calls());
    }

    private static Map<String, FieldType> queries(ContractSchema schema) {
        return byName(schema.queries());
    }

    private static Map<String, FieldType> byName(List<ContractSchema.Operation> operations) {
        Map<String, FieldType> types = new HashMap<>();
        operations.forEach(operation -> types.put(operation.type().name(), operation.type()));
        return types;
    }

    private static Map<String, FieldType> tables(ContractSchema schema) {
        Map<String, FieldType> keys = new HashMap<>();
        schema.tables().forEach(table -> keys.put(table.name(), table.key()));
        return keys;
    }

    /** Checks {@code CONTRACT NAME FIELD=VALUE...}. Without the name, the CLI lists the choices. */
    private void checkOperation(
            List<String> args,
            Function<ContractSchema, Map<String, FieldType>> kind,
            boolean isComplete,
            List<String> problems) {
        if (args.isEmpty()
                || isPlaceholder(args.get(0))
                || EXAMPLES.matcher(String.join(" ", args)).matches()) {
            return;
        }
        ContractSchema schema = schemas.get(args.get(0));
        if (schema == null) {
            problems.add("there is no contract " + args.get(0));
        } else if (args.size() > 1 && !isPlaceholder(args.get(1))) {
            FieldType type = kind.apply(schema).get(args.get(1));
            if (type == null) {
                problems.add(args.get(0) + " has no " + args.get(1));
            } else if (type instanceof RecordType record && (isComplete || args.size() > 2)) {
                List<String> given = new ArrayList<>();
                args.subList(2, args.size()).forEach(arg -> given.add("." + arg.split("=", -1)[0]));
                if (args.get(0).equals("token") && args.get(1).equals("Transfer") && !given.contains(".memo")) {
                    given.add(".memo"); // it may be omitted
                }
                CallDefaults.of(schema.contract(), record).keySet().stream()
                        .map("."::concat)
                        .filter(path -> !given.contains(path))
                        .forEach(given::add);
                takeFields("", type, given, problems);
                given.forEach(path -> problems.add("there is no field " + path.substring(1)));
            }
        }
    }

    /** Removes the paths at and below a field from those given, and reports the missing ones. */
    private static void takeFields(String path, FieldType type, List<String> given, List<String> problems) {
        if (type instanceof FieldType.Maybe maybe) {
            if (given.stream().anyMatch(other -> other.equals(path) || other.startsWith(path + "."))) {
                takeFields(path, maybe.of(), given, problems);
            }
        } else if (given.contains(path)) {
            given.remove(path);
        } else if (type instanceof RecordType record) {
            record.fields().forEach(field -> takeFields(path + "." + field.name(), field.type(), given, problems));
        } else {
            problems.add(path.substring(1) + " is missing");
        }
    }
}
