package org.tallystick.cli;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.event.Level;
import org.tallystick.api.BuildInfo;
import org.tallystick.cli.internal.log.LogFormat;
import org.tallystick.cli.internal.log.LogLevels;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;
import org.tallystick.support.LogScope;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Entry point of the CLI. Commands that need the ledger are forwarded verbatim to the running node and executed there. */
@Command(
        name = "tallystick",
        description = "Runs and administers a blockchain node. Each command has its own --help.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "")
public final class TallystickCli {
    static final String FILE = SettingsFile.NAME;
    private static final String LEDGER_SETTINGS_OPTION = "--ledger-settings";
    private static final List<String> OPTIONS_WITH_VALUE = List.of("-d", "--directory", "-t", "--tenant");
    private static final Pattern GLOBAL_OPTION =
            Pattern.compile("-[dt]|--json|" + LEDGER_SETTINGS_OPTION + "|(--directory|--tenant|--waited)(=.*)?");

    @Option(
            names = {"-d", "--directory"},
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            converter = VerbatimPathConverter.class,
            description = "The node's directory. Default: ledger.")
    private Path directory;

    @Option(
            names = {"-t", "--tenant"},
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "The tenant to act on, on a multi-tenant host.")
    private String tenant;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print each result as a line of JSON.")
    private boolean json;

    @Option(
            names = {"-V", "--version"},
            description = "Show the versions of Tallystick, its protocol and Java.")
    private boolean showsVersion;

    /** Makes a command that accepts jars return only the on-chain settings for them. */
    @Option(names = LEDGER_SETTINGS_OPTION, hidden = true)
    private boolean settingsRequested;

    /** How long the caller has waited for this node before it could send the command. */
    @Option(names = ControlSocket.WAITED, hidden = true)
    private Duration waited = Duration.ZERO;

    @Option(
            names = {"-h", "--help"},
            scope = ScopeType.INHERIT,
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final long startNanos = System.nanoTime();
    private final CallerFiles files;
    private final Map<String, String> environment;
    private final Map<String, String> settingOverrides = new HashMap<>();
    private final PrintWriter out;
    private final PrintWriter err;
    private final List<NodeSettings> opened = new ArrayList<>(); // closed when the command ends
    private final Optional<? extends CommandTarget> running; // present if the command came through the control socket

    /** Set only by {@link #main}: a host application keeps its own output, log and signal handling. */
    private Optional<ProcessConsole> console = Optional.empty();

    private List<Class<?>> commands = CommandCatalog.ALL; // those that the parser knows

    /** A command that runs in the CLI process. */
    interface Local {
        Reply run(TallystickCli program) throws Exception;
    }

    /** A command that runs in the node's process. */
    interface Remote {
        Reply run(RunningNode node) throws Exception;

        /** Runs in the CLI process first. Returns empty if the command must be sent to the node. */
        default Optional<Reply> runIfStopped(TallystickCli program) throws IOException {
            return Optional.empty();
        }

        /** Returns the arguments to forward. Runs in the CLI process. */
        default List<String> argsForNode(List<String> typed, CallerFiles files) throws IOException {
            return typed;
        }

        /** Packages the command's jars in the CLI process. The result is available from {@link TallystickCli#packagedCode}. */
        default List<ContractCode> packageJars(TallystickCli program) throws IOException, InterruptedException {
            return List.of();
        }

        /** Returns the on-chain code from which the command's jars inherit their settings. */
        default List<Hash> sourcesOfSettings(RunningNode node) {
            return List.of();
        }

        /** How much longer to wait for a node that is still starting. */
        default Duration startupTimeout() {
            return Duration.ZERO;
        }
    }

    /** A command that runs in the host process and does not target a single open ledger. */
    interface OnHost {
        Reply run(RunningHost host) throws Exception;
    }

    /** A command that runs in the process of {@code tallystick devnet}. */
    interface OnDevnet {
        Reply run(RunningDevnet devnet) throws Exception;
    }

    /** A command's result, as text and as JSON. */
    record Reply(Exit exit, String text, Map<String, Object> json) {
        static Reply of(Exit exit, String text) {
            return new Reply(exit, text, Map.of());
        }

        static Reply ok(String text) {
            return of(Exit.OK, text);
        }

        /** Returns a copy with an additional JSON member; unchanged if the value is null. */
        Reply with(String name, Object value) {
            if (value == null) {
                return this;
            }
            Map<String, Object> members = new LinkedHashMap<>(json);
            members.put(name, value);
            return new Reply(exit, text, members);
        }
    }

    TallystickCli(
            CallerFiles files,
            Map<String, String> environment,
            Writer out,
            Writer err,
            Optional<? extends CommandTarget> running) {
        this.files = files;
        this.environment = environment;
        this.out = new PrintWriter(out, true);
        this.err = new PrintWriter(err, true);
        this.running = running;
    }

    /** Runs a command and exits with its exit code. */
    public static void main(String[] args) throws InterruptedException {
        ProcessConsole console = new ProcessConsole();
        TallystickCli program = new TallystickCli(
                CallerFiles.in(Path.of("").toAbsolutePath()),
                System.getenv(),
                console.out(),
                console.err(),
                Optional.empty());
        program.console = Optional.of(console);
        int code = program.execute(
                Shell.LOCAL == Shell.WINDOWS
                        ? WindowsText.arguments(args, System.getenv(), WindowsText.systemCodePage())
                        : args);
        console.drain();
        System.exit(code);
    }

    /**
     * Runs a command in this JVM, relative to the current working directory.
     *
     * @return the exit code
     */
    public static int run(Writer out, Writer err, String... args) {
        return new TallystickCli(
                        CallerFiles.in(Path.of("").toAbsolutePath()), System.getenv(), out, err, Optional.empty())
                .execute(args);
    }

    /** Turns this process into a node process: output no longer blocks, and only a stop signal terminates it. */
    void serveUntil(Runnable stop) {
        console.ifPresent(own -> own.serveUntil(stop));
    }

    /** Runs an action when standard input ends, if this is the CLI's own process. */
    void onEndOfInput(Runnable action) {
        console.ifPresent(own -> own.onEndOfInput(action));
    }

    /** Reads the settings of a node or host that is about to run, and starts its log. */
    NodeSettings startLog() throws IOException {
        console.ifPresent(own -> own.selectFormatEarly(home(), environment));
        NodeSettings settings = wholeNodeAsOwner();
        LogFormat format = settings.read(Setting.LOG_FORMAT, LogFormat::parse);
        LogLevels levels = settings.read(Setting.LOG_LEVEL, LogLevels::parse);
        console.ifPresent(own -> own.startLog(format, levels));
        return settings;
    }

    /** Returns the scope for the log messages of a node's process that belong to no ledger. */
    LogScope processLogScope() {
        return console.flatMap(ProcessConsole::logScope).orElseGet(() -> new LogScope(System::nanoTime));
    }

    static Reply versionReply() {
        BuildInfo build = BuildInfo.current();
        return Reply.ok(build.describe())
                .with("version", build.version())
                .with("protocol", build.protocol())
                .with("java", build.javaVersion());
    }

    /** Like {@link #serveUntil}, for a process that belongs to its terminal. */
    void superviseUntil(Runnable stop) {
        console.ifPresent(own -> own.superviseUntil(stop));
    }

    /** Returns standard error if it is a terminal, and otherwise a writer that discards its output. */
    PrintWriter terminal() {
        return console.filter(ProcessConsole::isErrorOnTerminal).isPresent()
                ? err
                : new PrintWriter(Writer.nullWriter());
    }

    /** Runs a command line, and returns its exit code. */
    int execute(String... args) {
        int code = dispatch(args);
        if (out.checkError() && code == Exit.OK.ordinal()) {
            err.println("tallystick: the command was executed, but its output could not be written");
            return Exit.OUTPUT_LOST.ordinal();
        }
        return code;
    }

    private CommandLine withCommands() {
        CommandLine parser = new CommandLine(this);
        commands.forEach(command -> CommandCatalog.add(parser, command));
        return parser;
    }

    /** Returns the one command that a line names, or else all. Building the parser for all takes longer than most commands. */
    static List<Class<?>> commandsFor(String... args) {
        int index = 0;
        while (index < args.length && GLOBAL_OPTION.matcher(args[index]).matches()) {
            index += OPTIONS_WITH_VALUE.contains(args[index]) ? 2 : 1;
        }
        String name = index < args.length ? args[index] : "";
        return CommandCatalog.ALL.stream()
                .filter(command -> CommandCatalog.nameOf(command).equals(name))
                .findFirst()
                .filter(command -> command != Completion.class)
                .<List<Class<?>>>map(List::of)
                .orElse(CommandCatalog.ALL);
    }

    CommandLine parser() {
        CommandLine parser = withCommands()
                .registerConverter(Path.class, files::resolve)
                .registerConverter(Hash.class, TallystickCli::parseId)
                .registerConverter(URI.class, TallystickCli::parseUri)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setOut(out)
                .setErr(err);
        Map<String, String> codes = new LinkedHashMap<>();
        for (Exit exit : Exit.values()) {
            codes.put(String.format(Locale.ROOT, "%2d", exit.ordinal()), exit.meaning);
        }
        parser.getCommandSpec().usageMessage().exitCodeList(codes);
        CommandCatalog.formatHelp(parser);
        return parser;
    }

    /** For any other exception, picocli would print the names of Java classes. */
    private static Hash parseId(String text) {
        try {
            return Ids.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(e.getMessage());
        }
    }

    private static URI parseUri(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new CommandLine.TypeConversionException("expected an address such as https://HOST/PATH");
        }
    }

    /** Runs a command line, mapping any exception to a message and an exit code. */
    private int dispatch(String[] args) {
        try {
            requireIntact(args);
            commands = commandsFor(args);
            return parseAndRun(parser(), args);
        } catch (CommandLine.ParameterException e) {
            if (e.getCause() instanceof Exit.CommandFailure ofFile) {
                return fail(ofFile);
            }
            return fail(Exit.USAGE.because(e.getMessage() + suggestion(e) + " see "
                    + e.getCommandLine().getCommandSpec().qualifiedName() + " --help"));
        } catch (Exception | LinkageError | VirtualMachineError e) {
            return fail(Exit.of(e), e instanceof Exit.CommandFailure ? null : e);
        } finally {
            opened.forEach(NodeSettings::close);
            out.flush();
            err.flush();
        }
    }

    private static String suggestion(CommandLine.ParameterException error) {
        if (error instanceof CommandLine.UnmatchedArgumentException unknown
                && unknown.getUnmatched().contains("--closed")) {
            return ". A new ledger with governors is closed unless you pass --open, so leave out --closed;";
        }
        List<String> names = error instanceof CommandLine.UnmatchedArgumentException unknown
                ? CommandCatalog.suggestionsFor(unknown)
                : List.of();
        return names.isEmpty() ? ";" : ". Did you mean " + String.join(" or ", names) + "? If not,";
    }

    private int parseAndRun(CommandLine parser, String[] args) throws Exception {
        CommandLine.ParseResult parsed = parser.parseArgs(args.length == 0 ? new String[] {"--help"} : args);
        List<CommandLine> path = parsed.asCommandLineList();
        CommandLine last = path.get(path.size() - 1);
        Object command = last.getCommand();
        if (command instanceof OptionalExtension missing) {
            missing.require();
        }
        boolean isHelpRequested = path.stream().anyMatch(CommandLine::isUsageHelpRequested);
        if (isHelpRequested
                && !last.getUnmatchedArguments().isEmpty()
                && !last.getSubcommands().isEmpty()) {
            throw new CommandLine.UnmatchedArgumentException(last, last.getUnmatchedArguments());
        }
        if (isHelpRequested && acceptsUntrustedFileNames(command)) {
            CheckProofCommand.requireHelpAlone(last.getCommandName(), List.of(args));
        }
        if (isHelpRequested && (command instanceof DevnetCommand || command instanceof OnDevnet)) {
            path.stream().skip(1).forEach(line -> DevnetCommand.describeGlobalOptions(line.getCommandSpec()));
        }
        if (CommandLine.printHelpIfRequested(parsed)) {
            return Exit.OK.ordinal();
        }
        if (showsVersion && parsed.hasSubcommand()) { // exit code 0 would suggest that the command has succeeded
            throw Exit.USAGE.because("--version takes no command; tallystick status shows a running node's version");
        } else if (showsVersion) {
            return printReply(versionReply());
        }
        boolean isInNode = running.isPresent();
        if (!isInNode && (command instanceof Remote || command instanceof WatchCommand)) {
            directory = DevnetDirectory.defaultNode(this).orElse(directory);
        }
        if (command instanceof Remote remote) {
            return isInNode ? printReply(runHere(remote, running.get())) : send(remote, args);
        } else if (command instanceof OnHost onHost) {
            return isInNode
                    ? printReply(onHost.run(running.get().asHost()))
                    : ControlSocket.send(hostSettings(), Duration.ZERO, files, List.of(args), out, err);
        } else if (command instanceof OnDevnet onDevnet) {
            return isInNode
                    ? printReply(onDevnet.run(RunningDevnet.of(running.get())))
                    : ControlSocket.send(
                            DevnetDirectory.findRunning(this), Duration.ZERO, files, List.of(args), out, err);
        } else if (command instanceof Local local && !isInNode) {
            return printReply(local.run(this));
        } else if (command instanceof CheckProofCommand check && !isInNode) {
            return check.run(this);
        } else if (command instanceof VerifyPollCommand verify && !isInNode) {
            return verify.run(this);
        } else if (!last.getSubcommands().isEmpty()) {
            last.usage(err);
            throw Exit.USAGE.because(last.getCommandSpec().qualifiedName() + " needs one of these commands");
        }
        return parser.getExecutionStrategy().execute(parsed); // nothing can run here; picocli reports that
    }

    private Reply runHere(Remote command, CommandTarget process) throws Exception {
        if (tenant == null && command instanceof StatusCommand && process instanceof RunningHost host) {
            return host.status(command.startupTimeout());
        } else if (tenant != null && process instanceof RunningHost host) {
            return host.bulkhead().run(tenant, () -> runOnLedger(command, process));
        }
        return runOnLedger(command, process);
    }

    private Reply runOnLedger(Remote command, CommandTarget process) throws Exception {
        RunningNode node = process.node(tenant(), command.startupTimeout());
        return settingsRequested ? LedgerSettings.reply(node, command.sourcesOfSettings(node)) : command.run(node);
    }

    /** Returns the remainder of a timeout that started in the CLI process; never negative. */
    Duration remainderOf(Duration timeout) {
        Duration left = timeout.minus(waited).minusNanos(System.nanoTime() - startNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** The value of {@code --directory}. */
    Optional<Path> directory() {
        return Optional.ofNullable(directory).map(given -> files.resolve(given.toString()));
    }

    /** The environment variables of the CLI process. */
    Map<String, String> environment() {
        return environment;
    }

    /** The value of {@code --tenant}. */
    Optional<String> tenant() {
        return Optional.ofNullable(tenant);
    }

    private int send(Remote command, String[] args) throws IOException, InterruptedException {
        Optional<Reply> offline = command.runIfStopped(this);
        if (offline.isPresent()) {
            return printReply(offline.get());
        }
        CallerFiles withCode = files.with(command.packageJars(this));
        List<String> forNode = command.argsForNode(List.of(args), files);
        return ControlSocket.send(hostSettings(), command.startupTimeout(), withCode, forNode, out, err);
    }

    /** Asks the node for the settings of a command's {@linkplain Remote#sourcesOfSettings sources}. */
    List<LedgerSettings> ledgerSettings(String... command) throws IOException, InterruptedException {
        List<String> args = Stream.concat(Stream.of(LEDGER_SETTINGS_OPTION, "--json"), Stream.of(command))
                .toList();
        try {
            return LedgerSettings.parse(executeOnNode(args));
        } catch (MalformedException e) {
            throw Exit.FAILED.because("the settings on the ledger cannot be read: " + e.getMessage());
        }
    }

    /** Executes a command on the running node and returns its output. Failures are rethrown here. */
    String executeOnNode(List<String> args) throws IOException, InterruptedException {
        return executeOn(hostSettings(), args);
    }

    /** As {@link #executeOnNode}, for the process that runs in the directory of the given settings. */
    String executeOn(NodeSettings target, List<String> args) throws InterruptedException {
        StringWriter response = new StringWriter();
        StringWriter problem = new StringWriter();
        List<String> forTenant = Stream.concat(tenant().map("--tenant="::concat).stream(), args.stream())
                .toList();
        int code = ControlSocket.send(target, Duration.ZERO, files, forTenant, response, problem);
        if (code != Exit.OK.ordinal()) {
            throw Exit.values()[code].because(problem.toString().strip().replaceFirst("^tallystick: ", ""));
        }
        return response.toString();
    }

    /** Whether exit code 0 confirms that files with untrusted names were verified or recorded. */
    private static boolean acceptsUntrustedFileNames(Object command) {
        return command instanceof CheckProofCommand
                || command instanceof VerifyPollCommand
                || command instanceof AnchorCommands.CheckHistory
                || command instanceof CodeCommands.CheckJar
                || command instanceof NotaryCommands.Notarize;
    }

    private void requireIntact(String[] args) {
        for (int i = 0; i < args.length; i++) {
            Arguments.requireIntact("argument " + (i + 1), args[i]);
        }
        environment.forEach((name, value) -> {
            if (name.startsWith("TALLYSTICK_")) {
                Arguments.requireIntact("the variable " + name, value);
            }
        });
    }

    /** Resolves an argument to a file. Not needed for options and parameters of type {@link Path}. */
    Path file(String arg) {
        return files.resolve(arg);
    }

    /** Returns the contracts in the jars given on the command line. For use in the node's process. */
    List<ContractCode> packagedCode() {
        return files.code();
    }

    /** Prints a reply, and returns its exit code. */
    int printReply(Reply reply) {
        print(reply.text(), reply.json());
        return reply.exit().ordinal();
    }

    /** Whether a write to standard output has failed, as when the reader of a pipe has exited. */
    boolean isOutputLost() {
        return out.checkError();
    }

    /** Prints a result as text, or as JSON with {@code --json}. */
    void print(String text, Map<String, Object> members) {
        if (json) {
            out.println(JsonText.compact(members));
        } else if (!logIfJson(Level.INFO, text.stripTrailing(), null)) {
            // On-chain text is untrusted: prevent terminal escape injection.
            out.println(SafeText.lines(text.stripTrailing()));
        }
    }

    private boolean logIfJson(Level level, String text, Throwable thrown) {
        return console.isPresent() && console.get().logIfJson(level, text, thrown);
    }

    /** Prints a line on the error stream at once, for a command that continues. */
    void printNote(String message) {
        err.println("tallystick: " + SafeText.line(message));
        err.flush();
    }

    /** Prints a failure as text, and also as JSON with {@code --json}. */
    void printFailure(String kind, String message) {
        err.println(SafeText.lines(message));
        if (json) {
            print("", object("error", kind, "detail", message));
        }
    }

    private int fail(Exit.CommandFailure failure) {
        return fail(failure, null);
    }

    /** @param cause null if the message says everything */
    private int fail(Exit.CommandFailure failure, Throwable cause) {
        if (!logIfJson(Level.ERROR, failure.getMessage(), cause)) {
            err.println("tallystick: " + SafeText.lines(failure.getMessage()));
        }
        if (json) {
            Map<String, Object> members =
                    new LinkedHashMap<>(object("error", failure.exit, "detail", failure.getMessage()));
            members.putAll(failure.members);
            print("", members);
        }
        return failure.exit.ordinal();
    }

    /** Returns the settings of the node, or of the tenant given on the command line. */
    NodeSettings settings() throws IOException {
        NodeSettings settings = tenant == null ? hostSettings() : hostSettings().ofTenant(tenant);
        opened.add(settings);
        return settings;
    }

    /** Overrides a setting for this command, as its environment variable would. */
    void overrideSetting(Setting setting, String value) {
        settingOverrides.put(setting.variable(), value);
    }

    /** Reads the settings file in the node's directory; environment variables take precedence. */
    NodeSettings hostSettings() throws IOException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.putAll(settingOverrides);
        NodeSettings settings = NodeSettings.load(home(), variables);
        opened.add(settings);
        return settings;
    }

    /** Returns the node's directory. */
    Path home() {
        return directory != null
                ? files.resolve(directory.toString())
                : files.resolve(environment.getOrDefault("TALLYSTICK_DIRECTORY", Setting.DIRECTORY.preset()));
    }

    /** Returns the settings for a command that writes to the node's directory. Root-owned files there would lock the node out. */
    NodeSettings settingsAsOwner() throws IOException {
        return DirectoryOwner.require(settings());
    }

    /** As {@link #settingsAsOwner}, for a command that applies to an entire node or host. */
    NodeSettings wholeNodeAsOwner() throws IOException {
        if (tenant != null) {
            throw Exit.USAGE.because("this command takes no --tenant; see tallystick tenant --help");
        }
        return settingsAsOwner();
    }

    /** The node does not check its directory against the caller's view: the command may have started before the directory existed. */
    static final class VerbatimPathConverter implements CommandLine.ITypeConverter<Path> {
        @Override
        public Path convert(String name) {
            return Path.of(name);
        }
    }

    @Command(name = "completion", description = "For bash and zsh: source <(tallystick completion)")
    static final class Completion implements Local {
        @Override
        public Reply run(TallystickCli program) {
            String script = AutoComplete.bash("tallystick", program.withCommands());
            return Reply.ok(script).with("script", script);
        }
    }
}
