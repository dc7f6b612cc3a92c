package org.tallystick.cli.internal.command;

import static org.tallystick.codec.JsonText.object;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.event.Level;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.DirectoryOwner;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.ProcessConsole;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.cli.internal.log.LogFormat;
import org.tallystick.cli.internal.log.LogLevels;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.ContractCode;
import org.tallystick.model.SafeText;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.support.LogScope;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * One run of a command: its global options, files, settings and output, and the way to the running node.
 *
 * <p>It is the parser's root command, so that the parser sets the global options here.
 */
@Command(
        name = "tallystick",
        description = "Runs and administers a blockchain node. Each command has its own --help.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "")
public final class CommandContext {
    public static final String LEDGER_SETTINGS_OPTION = "--ledger-settings";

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
    private final CommandInterpreter interpreter;

    /** Empty unless the CLI owns the process: a host application keeps its own output, log and signal handling. */
    private Optional<ProcessConsole> console = Optional.empty();

    public CommandContext(
            CallerFiles files,
            Map<String, String> environment,
            Writer out,
            Writer err,
            CommandInterpreter interpreter) {
        this.files = files;
        this.environment = environment;
        this.out = new PrintWriter(out, true);
        this.err = new PrintWriter(err, true);
        this.interpreter = interpreter;
    }

    /** Gives the command the console of the CLI's own process. */
    public void attach(ProcessConsole own) {
        console = Optional.of(own);
    }

    /** Turns this process into a node process: output no longer blocks, and only a stop signal terminates it. */
    public void serveUntil(Runnable stop) {
        console.ifPresent(own -> own.serveUntil(stop));
    }

    /** Runs an action when standard input ends, if this is the CLI's own process. */
    public void onEndOfInput(Runnable action) {
        console.ifPresent(own -> own.onEndOfInput(action));
    }

    /** Reads the settings of a node or host that is about to run, and starts its log. */
    public NodeSettings startLog() throws IOException {
        console.ifPresent(own -> own.selectFormatEarly(home(), environment));
        NodeSettings settings = wholeNodeAsOwner();
        LogFormat format = settings.read(Setting.LOG_FORMAT, LogFormat::parse);
        LogLevels levels = settings.read(Setting.LOG_LEVEL, LogLevels::parse);
        console.ifPresent(own -> own.startLog(format, levels));
        return settings;
    }

    /** Returns the scope for the log messages of a node's process that belong to no ledger. */
    public LogScope processLogScope() {
        return console.flatMap(ProcessConsole::logScope).orElseGet(() -> new LogScope(System::nanoTime));
    }

    /** Like {@link #serveUntil}, for a process that belongs to its terminal. */
    public void superviseUntil(Runnable stop) {
        console.ifPresent(own -> own.superviseUntil(stop));
    }

    /** Removes a file when the CLI's own process ends, also on a signal. */
    public void deleteAtExit(Path file) {
        console.ifPresent(own -> file.toFile().deleteOnExit());
    }

    /** Returns standard error if it is a terminal, and otherwise a writer that discards its output. */
    public PrintWriter terminal() {
        return console.filter(ProcessConsole::isErrorOnTerminal).isPresent()
                ? err
                : new PrintWriter(Writer.nullWriter());
    }

    /** Serves the commands that arrive at a control socket, until it is closed. */
    public void serve(ServerSocketChannel control, CommandTarget target) throws InterruptedException {
        ControlSocket.serve(control, target, interpreter);
    }

    /** Whether {@code --version} was given. */
    public boolean showsVersion() {
        return showsVersion;
    }

    /** Whether the caller wants only the {@link #ledgerSettings} of the command. */
    public boolean isSettingsRequested() {
        return settingsRequested;
    }

    /** Returns the remainder of a timeout that started in the CLI process; never negative. */
    public Duration remainderOf(Duration timeout) {
        Duration left = timeout.minus(waited).minusNanos(System.nanoTime() - startNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** The value of {@code --directory}. */
    public Optional<Path> directory() {
        return Optional.ofNullable(directory).map(given -> files.resolve(given.toString()));
    }

    /** Replaces the value of {@code --directory}. */
    public void selectDirectory(Path node) {
        directory = node;
    }

    /** The environment variables of the CLI process. */
    public Map<String, String> environment() {
        return environment;
    }

    /** The value of {@code --tenant}. */
    public Optional<String> tenant() {
        return Optional.ofNullable(tenant);
    }

    /** Asks the node for the settings of a command's {@linkplain Remote#sourcesOfSettings sources}. */
    public List<LedgerSettings> ledgerSettings(String... command) throws IOException, InterruptedException {
        List<String> args = Stream.concat(Stream.of(LEDGER_SETTINGS_OPTION, "--json"), Stream.of(command))
                .toList();
        try {
            return LedgerSettings.parse(executeOnNode(args));
        } catch (MalformedException e) {
            throw Exit.FAILED.because("the settings on the ledger cannot be read: " + e.getMessage());
        }
    }

    /** Executes a command on the running node and returns its output. Failures are rethrown here. */
    public String executeOnNode(List<String> args) throws IOException, InterruptedException {
        return executeOn(hostSettings(), args);
    }

    /** As {@link #executeOnNode}, for the process that runs in the directory of the given settings. */
    public String executeOn(NodeSettings target, List<String> args) throws InterruptedException {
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

    /** Sends a command line with the given files to the running node or host, prints its output, and returns its exit code. */
    public int forward(NodeSettings target, Duration startupTimeout, CallerFiles sent, List<String> args)
            throws InterruptedException {
        return ControlSocket.send(target, startupTimeout, sent, args, out, err);
    }

    /** Like {@link #forward(NodeSettings, Duration, CallerFiles, List)}, for a command that may show its progress meanwhile. */
    public int forward(Remote command, CallerFiles sent, List<String> args) throws IOException, InterruptedException {
        NodeSettings target = hostSettings();
        StringWriter response = new StringWriter();
        StringWriter problem = new StringWriter();
        Closeable progress = command.whileRunning(this);
        try (progress) {
            return ControlSocket.send(target, command.startupTimeout(), sent, args, response, problem);
        } finally {
            out.write(response.toString());
            err.write(problem.toString());
        }
    }

    /** The files on the command line. */
    public CallerFiles files() {
        return files;
    }

    /** Resolves an argument to a file. Not needed for options and parameters of type {@link Path}. */
    public Path file(String arg) {
        return files.resolve(arg);
    }

    /** Returns the contracts in the jars given on the command line. For use in the node's process. */
    public List<ContractCode> packagedCode() {
        return files.code();
    }

    /** Standard output, for the parser. Commands use {@link #print}. */
    public PrintWriter out() {
        return out;
    }

    /** Standard error, for the parser. Commands use {@link #printNote}. */
    public PrintWriter err() {
        return err;
    }

    /** Prints a reply, and returns its exit code. */
    public int printReply(Reply reply) {
        print(reply.text(), reply.json());
        return reply.exit().ordinal();
    }

    /** Whether a write to standard output has failed, as when the reader of a pipe has exited. */
    public boolean isOutputLost() {
        return out.checkError();
    }

    /** Prints a result as text, or as JSON with {@code --json}. */
    public void print(String text, Map<String, Object> members) {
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
    public void printNote(String message) {
        err.println("tallystick: " + SafeText.line(message));
        err.flush();
    }

    /** Prints a failure as text, and also as JSON with {@code --json}. */
    public void printFailure(String kind, String message) {
        err.println(SafeText.lines(message));
        if (json) {
            print("", object("error", kind, "detail", message));
        }
    }

    /** Prints a failure, and returns its exit code. */
    public int fail(Exit.CommandFailure failure) {
        return fail(failure, null);
    }

    /** @param cause null if the message says everything */
    public int fail(Exit.CommandFailure failure, Throwable cause) {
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
    public NodeSettings settings() throws IOException {
        NodeSettings settings = tenant == null ? hostSettings() : hostSettings().ofTenant(tenant);
        opened.add(settings);
        return settings;
    }

    /** Overrides a setting for this command, as its environment variable would. */
    void overrideSetting(Setting setting, String value) {
        settingOverrides.put(setting.variable(), value);
    }

    /** Reads the settings file in the node's directory; environment variables take precedence. */
    public NodeSettings hostSettings() throws IOException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.putAll(settingOverrides);
        NodeSettings settings = NodeSettings.load(home(), variables);
        opened.add(settings);
        return settings;
    }

    /** Returns the node's directory. */
    public Path home() {
        return directory != null
                ? files.resolve(directory.toString())
                : files.resolve(environment.getOrDefault("TALLYSTICK_DIRECTORY", Setting.DIRECTORY.preset()));
    }

    /** Returns the settings for a command that writes to the node's directory. Root-owned files there would lock the node out. */
    public NodeSettings settingsAsOwner() throws IOException {
        return DirectoryOwner.require(settings());
    }

    /** As {@link #settingsAsOwner}, for a command that applies to an entire node or host. */
    public NodeSettings wholeNodeAsOwner() throws IOException {
        if (tenant != null) {
            throw Exit.USAGE.because("this command takes no --tenant; see tallystick tenant --help");
        }
        return settingsAsOwner();
    }

    /** Closes the settings that the command has read, and flushes its output. */
    public void finish() {
        opened.forEach(NodeSettings::close);
        out.flush();
        err.flush();
    }

    /** The node does not check its directory against the caller's view: the command may have started before the directory existed. */
    static final class VerbatimPathConverter implements CommandLine.ITypeConverter<Path> {
        @Override
        public Path convert(String name) {
            return Path.of(name);
        }
    }
}
