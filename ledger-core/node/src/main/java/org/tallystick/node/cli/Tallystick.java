package org.tallystick.node.cli;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.tallystick.codec.JsonText;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The program. A command that needs the ledger is sent to the running node as it was typed, and runs there. */
@Command(
        name = "tallystick",
        description = "Runs a node of a ledger, and acts on it.",
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        subcommands = {
            FoundingCommands.Init.class,
            FoundingCommands.Found.class,
            FoundingCommands.Join.class,
            RunCommand.class,
            StatusCommand.class,
            ContractCommands.MakeCall.class,
            ContractCommands.AskQuery.class,
            GovernanceCommands.ProposeCalls.class,
            GovernanceCommands.CastVote.class,
            RecoverCommand.class,
            RecoverCommand.Cosign.class,
            RecoverCommand.Accept.class,
            StoreCommands.BackUp.class,
            StoreCommands.Restore.class,
            StoreCommands.WriteCheckpoint.class,
            StoreCommands.Verify.class,
            StoreCommands.Repair.class,
            FoundingCommands.ShowKeys.class,
            Tallystick.Completion.class
        })
public final class Tallystick {
    static final String FILE = "tallystick.properties";

    @Option(
            names = {"-d", "--directory"},
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description = "The node's directory. Default: ledger.")
    private Path directory;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print one JSON object.")
    private boolean json;

    @Option(
            names = {"-h", "--help"},
            scope = ScopeType.INHERIT,
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final Path workingDirectory;
    private final Map<String, String> environment;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Optional<RunningNode> node;

    /** A command that runs where it was typed. */
    interface Local {
        Reply run(Tallystick program) throws Exception;
    }

    /** A command that runs in the node's process. */
    interface Remote {
        Reply run(RunningNode node) throws Exception;
    }

    /** What a command says to people and to programs. */
    record Reply(Exit exit, String text, Map<String, Object> json) {
        static Reply ok(String text, Object... namesAndValues) {
            return new Reply(Exit.OK, text, object(namesAndValues));
        }
    }

    Tallystick(
            Path workingDirectory,
            Map<String, String> environment,
            Writer out,
            Writer err,
            Optional<RunningNode> node) {
        this.workingDirectory = workingDirectory;
        this.environment = environment;
        this.out = new PrintWriter(out, true);
        this.err = new PrintWriter(err, true);
        this.node = node;
    }

    /** Runs a command, and ends the process with its exit code. */
    public static void main(String[] words) {
        System.exit(new Tallystick(
                        Path.of("").toAbsolutePath(),
                        System.getenv(),
                        new OutputStreamWriter(System.out, StandardCharsets.UTF_8),
                        new OutputStreamWriter(System.err, StandardCharsets.UTF_8),
                        Optional.empty())
                .execute(words));
    }

    int execute(String... words) {
        CommandLine line = new CommandLine(this)
                .registerConverter(Path.class, workingDirectory::resolve)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setOut(out)
                .setErr(err);
        Map<String, String> codes = new LinkedHashMap<>();
        Stream.of(Exit.values())
                .forEach(exit -> codes.put(String.format(Locale.ROOT, "%2d", exit.ordinal()), exit.meaning));
        line.getCommandSpec().usageMessage().exitCodeList(codes);

        try {
            CommandLine.ParseResult parsed = line.parseArgs(words.length == 0 ? new String[] {"--help"} : words);
            if (CommandLine.printHelpIfRequested(parsed)) {
                return 0;
            }
            Object command =
                    parsed.hasSubcommand() ? parsed.subcommand().commandSpec().userObject() : null;
            if (command instanceof Remote remote) {
                return node.isPresent()
                        ? say(remote.run(node.get()))
                        : ControlSocket.send(settings(), workingDirectory, List.of(words), out, err);
            }
            return command instanceof Local local && node.isEmpty()
                    ? say(local.run(this))
                    : line.getExecutionStrategy().execute(parsed);
        } catch (CommandLine.ParameterException e) {
            return fail(Exit.USAGE.because(e.getMessage() + "; see "
                    + e.getCommandLine().getCommandSpec().qualifiedName() + " --help"));
        } catch (Exception e) {
            return fail(Exit.of(e));
        } finally {
            out.flush();
            err.flush();
        }
    }

    int say(Reply reply) {
        // Others write texts on the ledger; they must not steer the terminal.
        out.println(
                json ? JsonText.compact(reply.json()) : printable(reply.text().stripTrailing()));
        return reply.exit().ordinal();
    }

    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}&&[^\\n]]", "?");
    }

    private int fail(Exit.CommandFailure failure) {
        err.println("tallystick: " + printable(failure.getMessage()));
        return json
                ? say(new Reply(failure.exit, "", object("error", failure.exit, "detail", failure.getMessage())))
                : failure.exit.ordinal();
    }

    /** The file in the node's directory, and over it the environment. */
    NodeSettings settings() throws IOException {
        Path home = directory != null
                ? directory
                : workingDirectory.resolve(
                        environment.getOrDefault("TALLYSTICK_DIRECTORY", Setting.DIRECTORY.preset()));
        Properties file = new Properties();
        if (Files.exists(home.resolve(FILE))) {
            file.load(new StringReader(Files.readString(home.resolve(FILE))));
        }
        Map<Setting, String> given = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            Optional.ofNullable(environment.getOrDefault("TALLYSTICK_" + setting, (String) file.remove(setting.key())))
                    .ifPresent(value -> given.put(setting, value));
        }
        if (!file.isEmpty()) {
            throw SettingException.unknown(
                    Collections.min(file.stringPropertyNames()),
                    Stream.of(Setting.values()).map(Setting::key).toList());
        }
        given.put(Setting.DIRECTORY, home.toString());
        return new NodeSettings("the setting ", given);
    }

    @Command(name = "completion", description = "For bash and zsh: source <(tallystick completion)")
    static final class Completion implements Local {
        @Override
        public Reply run(Tallystick program) {
            String script = AutoComplete.bash("tallystick", new CommandLine(program));
            return Reply.ok(script, "script", script);
        }
    }
}
