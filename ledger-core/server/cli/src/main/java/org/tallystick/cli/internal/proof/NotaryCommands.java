package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Document notarisation commands. They run in the CLI process, so the node never sees a file's name, hash or salt. */
public final class NotaryCommands {
    private static final String EXTENSION = ".notary";

    private NotaryCommands() {}

    /** Hashes files sequentially, in constant memory. */
    static List<NotarizedFile> hash(List<Path> files) throws IOException {
        List<NotarizedFile> hashed = new ArrayList<>();
        for (Path file : files) {
            if (Files.isDirectory(file)) {
                throw Exit.USAGE.because(file + " is a directory; name the files in it");
            }
            hashed.add(NotarizedFile.of(file));
        }
        return hashed;
    }

    private static NotaryProof read(Path file) throws IOException {
        try (InputStream in = InputFiles.openFileOrPipe(file)) {
            return NotaryProof.read(Bytes.wrap(in.readNBytes(NotaryProof.MAX_BYTES + 1)));
        } catch (MalformedException e) {
            throw Exit.USAGE.because(file + " cannot be used: " + e.getMessage());
        }
    }

    private static void create(Path file, NotaryProof proof) throws IOException {
        AtomicFiles.createOwnerOnly(file, proof.toBytes().toArray(), JdkProvider.random());
    }

    private static String count(NotaryProof proof) {
        int files = proof.files().size();
        return files == 1 ? "1 file" : files + " files";
    }

    /** Records the root hash of some files on the ledger, and writes their proof. */
    @Command(
            name = "notarize",
            description = {
                "Record a proof of existence for files on the ledger.",
                "Only a root over their salted hashes is sent. Keep the proof with the files: no one else has its salts."
            })
    public static final class Notarize implements Local {
        @CommandLine.Mixin
        private RunningNode.SigningOptions signing;

        @Option(
                names = {"-o", "--out"},
                paramLabel = "PROOF",
                description = "The new proof. Default: the first file's name with " + EXTENSION + ".")
        private Path out;

        @Option(
                names = "--follows",
                paramLabel = "PROOF",
                description = "The proof of the earlier version, which the same account has signed.")
        private Path earlier;

        @Option(names = "--unsigned", description = "Name no signer in the proof. No later version can follow it.")
        private boolean isUnsigned;

        @Parameters(arity = "1..*", paramLabel = "FILE", description = "Files of any size.")
        private List<Path> files = new ArrayList<>();

        @Override
        public Reply run(CommandContext program) throws Exception {
            Path target = out != null ? out : Path.of(files.get(0) + EXTENSION);
            if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                throw new FileAlreadyExistsException(target.toString());
            }
            NotaryStepCommand.Client node = new NotaryStepCommand.Client(program, signing.toArguments());
            Optional<AccountId> signer = Optional.of(node.account()).filter(account -> !isUnsigned);
            Optional<NotaryProof> follows = earlierVersion(signer);
            NotaryProof prepared = NotaryProof.prepare(hash(files), signer);
            create(target, prepared); // persist the salts before submitting the root
            try {
                Bytes proof = node.record(prepared.key(), follows.map(NotaryProof::root));
                AtomicFileWriter.write(
                        target, prepared.withLedgerProof(proof).toBytes().toArray());
            } catch (Exit.CommandFailure failure) {
                throw afterFailure(failure, target);
            }
            String text = "The ledger has recorded " + count(prepared) + " under the root " + prepared.root()
                    + ".\nKeep " + target
                    + " with them: it is the only proof. tallystick check-proof --files checks them without a node.";
            return Reply.ok(text).with("file", target).with("root", prepared.root());
        }

        private Optional<NotaryProof> earlierVersion(Optional<AccountId> signer) throws IOException {
            if (earlier == null) {
                return Optional.empty();
            }
            NotaryProof proof = read(earlier);
            if (proof.key().signer().isEmpty()) {
                throw Exit.USAGE.because(earlier + " has no signer, so no version can follow it");
            } else if (!proof.key().signer().equals(signer)) {
                throw Exit.USAGE.because(
                        "a version that follows " + earlier + " must be signed by its signer, the account "
                                + proof.key().signer().get());
            }
            return Optional.of(proof);
        }

        /** Removes the salts only if the root is known not to be on the ledger. */
        private static Exit.CommandFailure afterFailure(Exit.CommandFailure failure, Path target) throws IOException {
            if (failure.exit == Exit.REJECTED) {
                Files.delete(target);
                return failure;
            }
            return failure.exit.because(
                    failure.getMessage() + ". " + target
                            + " is unfinished; tallystick anchor derive-proof --prove-again finishes it if the root has arrived");
        }
    }

    @Command(
            name = "derive-proof",
            description = {
                "Derive a new proof from one that anchor notarize wrote.",
                "It can disclose fewer files, or be attested by the current validators."
            })
    static final class Derive implements Local {
        @Parameters(index = "0", paramLabel = "PROOF", description = "The existing proof.")
        private Path from;

        @Parameters(index = "1", paramLabel = "NEW", description = "The new proof.")
        private Path to;

        @Option(
                names = "--only",
                paramLabel = "NAME",
                description = "Show only the file of this name. Repeatable. Needs no node.")
        private List<String> names = new ArrayList<>();

        @Option(
                names = "--prove-again",
                description = "Have the current validators attest it, for a verifier with a later checkpoint.")
        private boolean provesAgain;

        @Override
        public Reply run(CommandContext program) throws Exception {
            if (names.isEmpty() && !provesAgain) {
                throw Exit.USAGE.because("give --only or --prove-again");
            }
            NotaryProof proof = read(from);
            NotaryStepCommand.Client node = new NotaryStepCommand.Client(program, List.of());
            if (!names.isEmpty()) {
                proof = proof.only(named(proof.files()));
            }
            if (provesAgain) {
                proof = proof.withLedgerProof(node.prove(proof.key()));
            }
            create(to, proof);
            return Reply.ok(to + " has the proof for " + count(proof) + ".").with("file", to);
        }

        private List<NotarizedFile> named(List<NotarizedFile> files) {
            List<NotarizedFile> chosen = new ArrayList<>();
            for (String name : names) {
                List<NotarizedFile> found = files.stream()
                        .filter(file -> file.name().equals(name))
                        .distinct()
                        .toList();
                if (found.isEmpty()) {
                    throw Exit.USAGE.because(
                            "the proof has no file " + SafeText.quote(name) + "; check-proof lists them");
                }
                chosen.addAll(found);
            }
            return chosen;
        }
    }
}
