package org.tallystick.node.cli;

import static org.tallystick.internal.codec.JsonText.object;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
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
            ReadCommand.class,
            ProveCommand.class,
            CheckProofCommand.class,
            AnchorCommands.AddAnchor.class,
            AnchorCommands.CheckHistory.class,
            NotaryCommands.Notarize.class,
            NotaryCommands.Derive.class,
            NotaryAtNode.class,
            AnchoringCommand.class,
            PollCommands.MakeCodes.class,
            PollCommands.UploadList.class,
            PollVoteCommand.class,
            PollCommands.Export.class,
            TrusteeCommand.class,
            VerifyPollCommand.class,
            ProposeCommand.class,
            VoteCommand.class,
            CodeCommands.CheckJar.class,
            CodeCommands.ExportJar.class,
            CodeCommands.Accept.class,
            RecoverCommand.class,
            RecoverCommand.Cosign.class,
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
    private static final String APPLICATION_KEYS = "application.";
    private static final String APPLICATION_VARIABLES = "TALLYSTICK_APPLICATION_";
    private static final String ASK_SETTINGS = "--ledger-settings";
    private static final Duration OUTPUT_DRAIN_TIMEOUT = Duration.ofSeconds(2);

    @Option(
            names = {"-d", "--directory"},
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description = "The node's directory. Default: ledger.")
    private Path directory;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print one JSON object.")
    private boolean json;

    /** Makes a command that takes jars tell the settings for them, and do nothing else. */
    @Option(names = ASK_SETTINGS, hidden = true)
    private boolean asksSettings;

    @Option(
            names = {"-h", "--help"},
            scope = ScopeType.INHERIT,
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final CallerFiles files;
    private final Map<String, String> environment;
    private final PrintWriter out;
    private final PrintWriter err;
    private final List<NodeSettings> opened = new ArrayList<>(); // closed when the command ends
    private final Optional<RunningNode> node; // present if the command came through the control socket

    /** Takes over the output and the signals of the process. Only {@link #main} sets it: a host keeps its own. */
    private Consumer<Runnable> becomeNodeProcess = stop -> {};

    /** A command that runs where it was typed. */
    interface Local {
        Reply run(Tallystick program) throws Exception;
    }

    /** A command that runs in the node's process. */
    interface Remote {
        Reply run(RunningNode node) throws Exception;

        /** The command line to send; runs where it was typed. */
        default List<String> wordsForNode(List<String> typed, CallerFiles files) throws IOException {
            return typed;
        }

        /** Packages the jars that the command names, where it was typed. {@link Tallystick#packagedCode} has the result. */
        default List<ContractCode> packageJars(Tallystick program) throws IOException, InterruptedException {
            return List.of();
        }

        /** The code on the ledger from which the command's jars take their settings. */
        default List<Hash> sourcesOfSettings(RunningNode node) {
            return List.of();
        }

        /** How long to wait for a node that is still starting. */
        default Duration patience() {
            return Duration.ZERO;
        }
    }

    /** What a command says to people and to programs. */
    record Reply(Exit exit, String text, Map<String, Object> json) {
        static Reply of(Exit exit, String text) {
            return new Reply(exit, text, Map.of());
        }

        static Reply ok(String text) {
            return of(Exit.OK, text);
        }

        /** The same with a further member of the JSON object; unchanged if the value is null. */
        Reply with(String name, Object value) {
            if (value == null) {
                return this;
            }
            Map<String, Object> members = new LinkedHashMap<>(json);
            members.put(name, value);
            return new Reply(exit, text, members);
        }
    }

    Tallystick(CallerFiles files, Map<String, String> environment, Writer out, Writer err, Optional<RunningNode> node) {
        this.files = files;
        this.environment = environment;
        this.out = new PrintWriter(out, true);
        this.err = new PrintWriter(err, true);
        this.node = node;
    }

    /** Runs a command, and ends the process with its exit code. */
    public static void main(String[] words) throws InterruptedException {
        StandardStream out = new StandardStream(new FileOutputStream(FileDescriptor.out));
        StandardStream err = new StandardStream(new FileOutputStream(FileDescriptor.err));
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        System.setOut(System.err); // what a library or a contract prints is no part of the result
        Tallystick program = new Tallystick(
                CallerFiles.in(Path.of("").toAbsolutePath()),
                System.getenv(),
                new OutputStreamWriter(out, StandardCharsets.UTF_8),
                new OutputStreamWriter(err, StandardCharsets.UTF_8),
                Optional.empty());
        program.becomeNodeProcess = stop -> {
            out.detach();
            err.detach();
            Signals.ignoreHangUps();
            Signals.onStop(stop);
        };
        int code = program.execute(words);
        out.drain(OUTPUT_DRAIN_TIMEOUT);
        err.drain(OUTPUT_DRAIN_TIMEOUT);
        System.exit(code);
    }

    /**
     * Runs a command in this JVM, as if it were typed in the working directory.
     *
     * @return its exit code
     */
    public static int run(Writer out, Writer err, String... words) {
        return new Tallystick(CallerFiles.in(Path.of("").toAbsolutePath()), System.getenv(), out, err, Optional.empty())
                .execute(words);
    }

    /** Makes this process that of a node: no reader of its output can block it, and only a signal to stop ends it. */
    void serveUntil(Runnable stop) {
        becomeNodeProcess.accept(stop);
    }

    /** Runs a command line, and returns its exit code. */
    int execute(String... words) {
        int code = dispatch(words);
        if (out.checkError() && code == Exit.OK.ordinal()) {
            err.println("tallystick: the command was carried out, but its output could not be written");
            return Exit.OUTPUT_LOST.ordinal();
        }
        return code;
    }

    private CommandLine parser() {
        CommandLine parser = new CommandLine(this)
                .registerConverter(Path.class, files::resolve)
                .registerConverter(Hash.class, Hash::fromHex)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setOut(out)
                .setErr(err);
        Map<String, String> codes = new LinkedHashMap<>();
        for (Exit exit : Exit.values()) {
            codes.put(String.format(Locale.ROOT, "%2d", exit.ordinal()), exit.meaning);
        }
        parser.getCommandSpec().usageMessage().exitCodeList(codes);
        return parser;
    }

    /** Runs a command line; turns whatever it throws into a message and an exit code. */
    private int dispatch(String[] words) {
        CommandLine parser = parser();
        try {
            requireIntact(words);
            return parseAndRun(parser, words);
        } catch (CommandLine.ParameterException e) {
            if (e.getCause() instanceof Exit.CommandFailure ofFile) {
                return fail(ofFile);
            }
            return fail(Exit.USAGE.because(e.getMessage() + "; see "
                    + e.getCommandLine().getCommandSpec().qualifiedName() + " --help"));
        } catch (Exception | LinkageError | VirtualMachineError e) {
            return fail(Exit.of(e));
        } finally {
            opened.forEach(NodeSettings::close);
            out.flush();
            err.flush();
        }
    }

    private int parseAndRun(CommandLine parser, String[] words) throws Exception {
        CommandLine.ParseResult parsed = parser.parseArgs(words.length == 0 ? new String[] {"--help"} : words);
        Object command =
                parsed.hasSubcommand() ? parsed.subcommand().commandSpec().userObject() : null;
        boolean givesVerdict = command instanceof CheckProofCommand || command instanceof VerifyPollCommand;
        if (givesVerdict && asksForHelp(parsed)) {
            CheckProofCommand.requireHelpAlone(parsed.subcommand().commandSpec().name(), List.of(words));
        }
        if (CommandLine.printHelpIfRequested(parsed)) {
            return Exit.OK.ordinal();
        }
        boolean isInNode = node.isPresent();
        if (command instanceof Remote remote) {
            if (isInNode && asksSettings) {
                return say(LedgerSettings.reply(node.get(), remote.sourcesOfSettings(node.get())));
            }
            return isInNode ? say(remote.run(node.get())) : send(remote, words);
        } else if (command instanceof Local local && !isInNode) {
            return say(local.run(this));
        } else if (command instanceof CheckProofCommand check && !isInNode) {
            return check.run(this);
        } else if (command instanceof VerifyPollCommand verify && !isInNode) {
            return verify.run(this);
        }
        return parser.getExecutionStrategy().execute(parsed); // nothing can run here; picocli reports that
    }

    private int send(Remote command, String[] words) throws IOException, InterruptedException {
        CallerFiles withCode = files.with(command.packageJars(this));
        List<String> forNode = command.wordsForNode(List.of(words), files);
        return ControlSocket.send(settings(), command.patience(), withCode, forNode, out, err);
    }

    /** Asks the node for the settings of a command's {@linkplain Remote#sourcesOfSettings sources}. */
    List<LedgerSettings> ledgerSettings(String... command) throws IOException, InterruptedException {
        List<String> words = Stream.concat(Stream.of(ASK_SETTINGS, "--json"), Stream.of(command))
                .toList();
        try {
            return LedgerSettings.parse(askNode(words));
        } catch (MalformedException e) {
            throw Exit.FAILED.because("the settings on the ledger cannot be read: " + e.getMessage());
        }
    }

    /** Has the running node carry out a command line, and returns its output; its failure is thrown here. */
    String askNode(List<String> words) throws IOException, InterruptedException {
        StringWriter answer = new StringWriter();
        StringWriter problem = new StringWriter();
        int code = ControlSocket.send(settings(), Duration.ZERO, files, words, answer, problem);
        if (code != Exit.OK.ordinal()) {
            throw Exit.values()[code].because(problem.toString().strip().replaceFirst("^tallystick: ", ""));
        }
        return answer.toString();
    }

    private static boolean asksForHelp(CommandLine.ParseResult parsed) {
        return parsed.isUsageHelpRequested() || parsed.subcommand().isUsageHelpRequested();
    }

    private void requireIntact(String[] words) {
        for (int i = 0; i < words.length; i++) {
            Arguments.requireIntact("argument " + (i + 1), words[i]);
        }
        environment.forEach((name, value) -> {
            if (name.startsWith("TALLYSTICK_")) {
                Arguments.requireIntact("the variable " + name, value);
            }
        });
    }

    /** The file that a word of the command line names. Options and parameters of the type {@link Path} need no call. */
    Path file(String word) {
        return files.resolve(word);
    }

    /** In the node's process: the contracts in the jars that the command line names. */
    List<ContractCode> packagedCode() {
        return files.code();
    }

    /** Prints a reply, and returns its exit code. */
    int say(Reply reply) {
        print(reply.text(), reply.json());
        return reply.exit().ordinal();
    }

    /** Prints a result for people, or with {@code --json} for programs. */
    void print(String text, Map<String, Object> members) {
        // Others write texts on the ledger; they must not steer the terminal.
        out.println(json ? JsonText.compact(members) : SafeText.lines(text.stripTrailing()));
    }

    /** Prints a failure for people, and with {@code --json} for programs too. */
    void printFailure(String kind, String sentence) {
        err.println(SafeText.lines(sentence));
        if (json) {
            print("", object("error", kind, "detail", sentence));
        }
    }

    private int fail(Exit.CommandFailure failure) {
        err.println("tallystick: " + SafeText.lines(failure.getMessage()));
        if (json) {
            print("", object("error", failure.exit, "detail", failure.getMessage()));
        }
        return failure.exit.ordinal();
    }

    /** Reads the settings from the file in the node's directory; a variable of the environment overrides the file. */
    NodeSettings settings() throws IOException {
        Path home = directory != null
                ? directory
                : files.resolve(environment.getOrDefault("TALLYSTICK_DIRECTORY", Setting.DIRECTORY.preset()));
        Properties file = readProperties(home.resolve(FILE));
        Map<Setting, String> given = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            String inFile = (String) file.remove(setting.key()); // what remains is unknown
            String value = environment.getOrDefault("TALLYSTICK_" + setting, inFile);
            if (value != null) {
                given.put(setting, value);
            }
        }
        Map<String, String> ofApplication = new HashMap<>();
        for (String name : file.stringPropertyNames()) {
            if (name.startsWith(APPLICATION_KEYS)) {
                ofApplication.put(name.substring(APPLICATION_KEYS.length()), (String) file.remove(name));
            }
        }
        environment.forEach((name, value) -> {
            if (name.startsWith(APPLICATION_VARIABLES)) {
                ofApplication.put(name.substring(APPLICATION_VARIABLES.length()), value);
            }
        });
        if (!file.isEmpty()) {
            throw SettingException.unknown(
                    Collections.min(file.stringPropertyNames()),
                    Stream.of(Setting.values()).map(Setting::key).toList());
        }
        given.put(Setting.DIRECTORY, home.toString());
        NodeSettings settings = new NodeSettings("the setting ", given, ofApplication);
        opened.add(settings);
        return settings;
    }

    private static Properties readProperties(Path file) throws IOException {
        Properties properties = new Properties();
        try {
            String withoutByteOrderMark = Files.readString(file).replaceFirst("^\\uFEFF", "");
            properties.load(new StringReader(withoutByteOrderMark));
        } catch (NoSuchFileException e) {
            // Without a file, the environment and the presets are enough. A link shows that there should be one.
            if (Files.isSymbolicLink(file)) {
                throw Exit.USAGE.because(file + " is a link to a file that does not exist");
            }
        } catch (CharacterCodingException e) {
            throw Exit.USAGE.because(file + " is not valid UTF-8; convert it, as with iconv");
        }
        return properties;
    }

    /** The settings for a command that writes into the node's directory. Files that root made there would lock the node out. */
    NodeSettings settingsAsOwner() throws IOException {
        NodeSettings settings = settings();
        if (System.getProperty("user.name").equals("root")) {
            for (Path path : pathsOfOwner(settings)) {
                String owner = Files.getOwner(path).getName();
                if (!owner.equals("root")) {
                    throw Exit.USAGE.because(path + " belongs to " + owner + ", who could not use files that root"
                            + " makes; run this command as that user");
                }
            }
        }
        return settings;
    }

    /** What shows the node's user: its keys and its store, or else the directory that was prepared for it. */
    private static List<Path> pathsOfOwner(NodeSettings settings) {
        List<Path> used = Stream.of(
                        settings.path(Setting.KEYS), settings.storage().directory())
                .filter(Files::exists)
                .toList();
        Path home = settings.path(Setting.DIRECTORY);
        return used.isEmpty() && Files.exists(home) ? List.of(home) : used;
    }

    @Command(name = "completion", description = "For bash and zsh: source <(tallystick completion)")
    static final class Completion implements Local {
        @Override
        public Reply run(Tallystick program) {
            String script = AutoComplete.bash("tallystick", new CommandLine(program));
            return Reply.ok(script).with("script", script);
        }
    }
}
