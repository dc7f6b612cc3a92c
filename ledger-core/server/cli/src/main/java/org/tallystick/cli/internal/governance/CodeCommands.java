package org.tallystick.cli.internal.governance;

import static org.tallystick.codec.JsonText.object;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.JarOptions;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands to check, review and accept smart contract code. */
@Command(
        name = "contract",
        description = "Check, export or accept the code of a smart contract.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {CodeCommands.CheckJar.class, CodeCommands.ExportJar.class, CodeCommands.Accept.class})
public final class CodeCommands {
    private static final String HASH = "[0-9a-f]{64}";

    /** Formats a version's name, number and hash as text. */
    public static String line(ContractCode code) {
        return code.id().name() + " " + code.version() + ", code " + code.hash();
    }

    /** Formats a version's name, number and hash as JSON. */
    static Map<String, Object> json(ContractCode code) {
        return object("name", code.id().name(), "version", code.version(), "code", code.hash());
    }

    /** Verifies the contracts in jars, without a node. */
    @Command(name = "check", description = "Check the contracts in a jar, and show their hashes.")
    public static final class CheckJar implements Local {
        @CommandLine.Mixin
        private JarOptions jarOptions;

        @Parameters(arity = "1..*", paramLabel = "JAR", description = "The jars to check. No node is needed.")
        private List<Path> jars;

        @Override
        public Reply run(CommandContext program) throws IOException {
            List<ContractCode> packaged = jarOptions.packageAll(jars);
            return Reply.ok(packaged.stream().map(CodeCommands::line).collect(Collectors.joining("\n")))
                    .with("contracts", packaged.stream().map(CodeCommands::json).toList());
        }
    }

    @Command(name = "export", description = "Write a contract's classes from the ledger into a new jar.")
    static final class ExportJar implements Remote {
        /** Fixed timestamp, for reproducible jars. */
        private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

        @Parameters(
                index = "0",
                paramLabel = "CODE",
                description = "A code hash, or a contract name for its active version.")
        private String hashOrName;

        @Parameters(index = "1", paramLabel = "FILE", description = "The jar.")
        private Path file;

        @Override
        public Reply run(RunningNode node) throws IOException {
            Hash hash = hashOrName.matches(HASH) ? Hash.fromHex(hashOrName) : activeCode(node);
            ContractCode code = node.ledger()
                    .governance()
                    .code(hash)
                    .join()
                    .orElseThrow(() -> Exit.USAGE.because(
                            "the ledger has no code " + hash + "; tallystick vote and tallystick status show hashes"));
            AtomicFiles.createOwnerOnly(file, jarOf(code), JdkProvider.random());
            String text = file + " has the classes of " + line(code) + ".";
            text += LoadedCode.describeSettings(code)
                    .map(settings -> "\nThe hash also covers these settings: " + SafeText.line(settings))
                    .orElse("");
            return new Reply(Exit.OK, text, json(code))
                    .with("file", file)
                    .with("settings", code.settings().toHex());
        }

        private Hash activeCode(RunningNode node) {
            List<Versions.ActiveVersion> withCode = node.versions().active().stream()
                    .filter(version -> version.code().isPresent())
                    .toList();
            return withCode.stream()
                    .filter(version -> version.name().equals(hashOrName))
                    .findFirst()
                    .flatMap(Versions.ActiveVersion::code)
                    .orElseThrow(() -> Exit.USAGE.because("give a hash of 64 hexadecimal digits, or one of the names "
                            + withCode.stream()
                                    .map(Versions.ActiveVersion::name)
                                    .toList()));
        }

        private static byte[] jarOf(ContractCode code) throws IOException {
            ByteArrayOutputStream jar = new ByteArrayOutputStream();
            try (ZipOutputStream zip = new ZipOutputStream(jar)) {
                for (Map.Entry<String, Bytes> type : code.classes().entrySet()) {
                    ZipEntry entry = new ZipEntry(type.getKey().replace('.', '/') + ".class");
                    entry.setTimeLocal(ENTRY_TIME);
                    zip.putNextEntry(entry);
                    zip.write(type.getValue().toArray());
                }
            }
            return jar.toByteArray();
        }
    }

    @Command(name = "accept", description = "Let this node run a contract's code.")
    static final class Accept implements Remote {
        @Parameters(paramLabel = "HASH", description = "The code hash.")
        private String id;

        @Override
        public Reply run(RunningNode node) {
            if (!id.matches(HASH)) {
                throw Exit.USAGE.because("the hash of code has 64 hexadecimal digits");
            }
            Hash accepted = Hash.fromHex(id);
            LedgerGovernance governance = node.ledger().governance();
            ContractCode code = governance
                    .code(accepted)
                    .join()
                    .orElseThrow(() -> Exit.USAGE.because("nothing was accepted, as this node's ledger has no code "
                            + accepted + "; for the id of a recovery, use tallystick recover accept"));
            governance.acceptCode(accepted).join();
            String text = "Accepted. This node may run " + line(code) + ", also after a restart.";
            return new Reply(Exit.OK, text, json(code)).with("id", accepted);
        }
    }
}
