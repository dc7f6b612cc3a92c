package org.tallystick.examples.verify;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.consensus.ConsensusEngine;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line that checks a proof; {@code --help} explains it. */
@Command(
        name = "verify.sh",
        mixinStandardHelpOptions = true,
        version = "Tallystick verify 0.1.0-SNAPSHOT",
        description = {
            "Checks a proof file offline: no node is asked, and nothing is believed but the genesis or a checkpoint. Says what is"
                    + " proven, who attested it, and when.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:everything that the file says is proven, and it shows no failure",
            "1:the file is rejected, with the reason",
            "2:the command line is wrong",
            "3:a file cannot be read, or the ledger's engine is not known here",
            "4:the proof is valid, but does not show that its call succeeded or its erasure is complete"
        })
public final class VerifyCommand implements Callable<Integer> {
    private static final int REFUSED = 1;
    private static final int CANNOT_RUN = 3;
    private static final int MAX_FILE = 64 << 20;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "FILE", description = "The proof.")
    private Path file;

    @Option(
            names = "--genesis",
            required = true,
            paramLabel = "GENESIS",
            description = "The genesis of the ledger, from a source that you trust.")
    private Path genesisFile;

    @Option(
            names = "--checkpoint",
            paramLabel = "FILE",
            description = "A later block to trust, so that keys of earlier epochs no longer count.")
    private Path checkpointFile;

    @Option(
            names = "--save-checkpoint",
            paramLabel = "FILE",
            description = "Where to write the checkpoint for next time, if the proof holds.")
    private Path nextCheckpointFile;

    @Option(
            names = "--accept-recovery",
            paramLabel = "ID",
            description = "Follow the recovery with this id, which the present governors have confirmed.")
    private List<Hash> recoveries = new ArrayList<>();

    private VerifyCommand() {}

    /** Runs the command and exits with its code. */
    public static void main(String[] words) {
        PrintWriter out = new PrintWriter(new OutputStreamWriter(System.out, StandardCharsets.UTF_8), true);
        PrintWriter err = new PrintWriter(new OutputStreamWriter(System.err, StandardCharsets.UTF_8), true);
        System.exit(run(out, err, words));
    }

    /** Runs the command and returns its code. */
    static int run(PrintWriter out, PrintWriter err, String... words) {
        return new CommandLine(new VerifyCommand())
                .registerConverter(Hash.class, Hash::fromHex)
                .setExpandAtFiles(false) // the sender names the proof, and could give options by a name with @
                .setExecutionStrategy(VerifyCommand::execute)
                .setParameterExceptionHandler((mistake, all) -> {
                    err.println(SafeText.line(mistake.getMessage()));
                    mistake.getCommandLine().usage(err);
                    return CommandLine.ExitCode.USAGE;
                })
                .setOut(out)
                .setErr(err)
                .execute(words);
    }

    /** Help and version exit with 0, so the name of a proof, such as {@code -V.proof}, must not ask for them. */
    private static int execute(CommandLine.ParseResult parsed) {
        boolean checksNothing = parsed.isUsageHelpRequested() || parsed.isVersionHelpRequested();
        boolean alone = parsed.originalArgs().size() == 1 && parsed.unmatched().isEmpty();
        if (checksNothing && !alone) {
            throw new CommandLine.ParameterException(
                    parsed.commandSpec().commandLine(),
                    "Nothing was checked. Give --help or --version alone, and ./ before a file name that begins with -.");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try {
            Genesis genesis = GenesisFile.load(genesisFile);
            Optional<ConsensusEngine> engine = engine(genesis.engine());
            if (engine.isEmpty()) {
                err.println("The ledger " + SafeText.quote(genesis.network()) + " runs the engine " + genesis.engine()
                        + ", whose certificates this program cannot read.");
                return CANNOT_RUN;
            }
            Checkpoint trusted = trusted(genesis);
            VerificationResult verdict = LightClient.at(trusted, engine.get()::finalityVerifier)
                    .acceptingRecoveries(recoveries)
                    .verify(read(file));
            if (verdict instanceof VerificationResult.Verified verified) {
                if (nextCheckpointFile != null) {
                    Files.write(
                            nextCheckpointFile, verified.checkpoint().toBytes().toArray());
                }
                new PlainWords(genesis, trusted, verified).lines().forEach(line -> out.println(SafeText.line(line)));
                Verdict last = Verdict.of(verified);
                out.println(last.line);
                return last.exitCode;
            }
            VerificationResult.Rejected rejected = (VerificationResult.Rejected) verdict;
            err.println("Refused. " + SafeText.line(file.toString()) + " proves nothing (" + rejected.reason() + "): "
                    + rejected.message() + ".");
            return REFUSED;
        } catch (LedgerException e) {
            err.println(SafeText.line(e.getMessage()));
            return CANNOT_RUN;
        } catch (IOException e) {
            err.println("A file cannot be read or written: " + SafeText.line(e.toString()));
            return CANNOT_RUN;
        }
    }

    private Checkpoint trusted(Genesis genesis) throws IOException {
        Checkpoint first = Checkpoint.of(genesis);
        if (checkpointFile == null) {
            return first;
        }
        try {
            Checkpoint later = Checkpoint.read(read(checkpointFile));
            if (!later.chainId().equals(first.chainId())) {
                throw new LedgerException(checkpointFile + " is a checkpoint of another ledger, " + later.chainId());
            }
            return later;
        } catch (MalformedException e) {
            throw new LedgerException(checkpointFile + " is not a checkpoint: " + e.getMessage(), e);
        }
    }

    private static Bytes read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Bytes.wrap(in.readNBytes(MAX_FILE + 1));
        }
    }

    /** The engine of a name, of which only the reading of certificates is used. */
    private static Optional<ConsensusEngine> engine(String name) {
        return switch (name) {
            case BftEngine.NAME -> Optional.of(new BftEngine());
            case PoaEngine.NAME -> Optional.of(new PoaEngine());
            case PowEngine.NAME -> Optional.of(new PowEngine());
            default -> Optional.empty();
        };
    }
}
