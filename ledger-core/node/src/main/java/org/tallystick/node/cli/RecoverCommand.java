package org.tallystick.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.RecoveryResult;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cli.Tallystick.Remote;
import org.tallystick.node.cli.Tallystick.Reply;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = {
            "Let a ledger go on whose quorum is gone for good.",
            "Each governor runs this with the same validators and passes FILE on. The last signature that is needed applies it."
        })
final class RecoverCommand implements Remote {
    @CommandLine.Mixin
    private Signatures given;

    /** The file with the signatures so far, and this governor's key. */
    static final class Signatures {
        @Parameters(index = "0", paramLabel = "FILE", description = "Collects the signatures.")
        private Path file;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "VALIDATOR", description = "Those that go on.")
        private List<String> names;

        @Option(names = "--key", required = true, paramLabel = "FILE", description = "The recovery key.")
        private Path key;

        RecoveryCertificate read() throws IOException, MalformedException {
            return RecoveryCertificate.decode(Bytes.wrap(Files.readAllBytes(file)));
        }

        RecoveryCertificate add(RecoveryStatement statement, NodeSettings settings)
                throws IOException, MalformedException {
            Set<TransactionSignature> signatures = new HashSet<>(Files.exists(file) ? read().signatures() : List.of());
            if (!signatures.isEmpty() && !read().statement().equals(statement)) {
                throw Exit.REJECTED.because(file + " names other validators, or another last block than "
                        + statement.height() + "; nothing was signed");
            }
            PrivateKey signer = KeyFile.open(key, "recovery", settings.secret(Setting.PASSPHRASE_FILE));
            if (settings.genesis().governance().stream()
                    .flatMap(all -> all.governors().stream())
                    .noneMatch(one -> one.recoveryKey().equals(signer.publicKey()))) {
                throw Exit.KEYS.because(key + " is not a recovery key of the genesis");
            }
            signatures.add(RecoveryCertificate.sign(statement, GenesisCodec.chainId(settings.genesis()), signer));
            RecoveryCertificate certificate = RecoveryCertificate.of(statement, List.copyOf(signatures));
            Files.write(file, certificate.encode().toArray());
            return certificate;
        }
    }

    @Command(name = "cosign", description = "Sign a recovery that another governor has begun, without a node.")
    static final class Cosign implements Tallystick.Local {
        @CommandLine.Mixin
        private Signatures given;

        @Override
        public Reply run(Tallystick program) throws Exception {
            RecoveryStatement statement = given.read().statement();
            List<Validator> next = statement.config().validators().validators();
            if (!next.stream()
                    .map(Validator::name)
                    .sorted()
                    .toList()
                    .equals(given.names.stream().sorted().toList())) {
                throw Exit.REJECTED.because(given.file + " names other validators; nothing was signed");
            }
            given.add(statement, program.settings());
            return Reply.ok(
                    "Signed. Pass it on only if the others confirm block " + statement.height() + " and these keys:\n"
                            + statement.block()
                            + next.stream()
                                    .map(one -> "\n" + one.name() + " " + one.key())
                                    .collect(Collectors.joining()),
                    "height",
                    "" + statement.height(),
                    "block",
                    statement.block());
        }
    }

    @Override
    public Reply run(RunningNode node) throws Exception {
        Ledger ledger = node.ledger();
        if (ledger.health().isRunning()) {
            throw Exit.USAGE.because("the ledger works; change its validators with tallystick propose");
        }
        BlockRef head = ledger.head();
        ValidatorSet next = new ValidatorSet(
                ledger.config().epoch() + 1,
                given.names.stream()
                        .map(node::validator)
                        .sorted(Comparator.comparing(Validator::key))
                        .toList());
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                new LedgerConfig(next, ledger.config().parameters()));
        RecoveryCertificate certificate = given.add(statement, node.settings());
        int missing = node.governance().governance().recoveryThreshold()
                - certificate.signatures().size();
        if (missing > 0) {
            return Reply.ok(
                    "Signed for block " + head.height() + ". Pass " + given.file + " on; signatures missing: " + missing
                            + ".",
                    "missing",
                    missing);
        } else if (ledger.governance().recover(certificate).join() instanceof RecoveryResult.Rejected why) {
            throw Exit.REJECTED.because(why.reason());
        }
        return Reply.ok("The ledger goes on after block " + head.height() + ".", "missing", 0);
    }
}
