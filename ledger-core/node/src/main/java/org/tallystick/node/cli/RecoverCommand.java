package org.tallystick.node.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.RecoveryResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cli.Tallystick.Remote;
import org.tallystick.node.cli.Tallystick.Reply;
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
    @Parameters(index = "0", paramLabel = "FILE", description = "Collects the signatures.")
    private Path file;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "VALIDATOR", description = "Those that go on.")
    private List<String> names;

    @Option(names = "--key", required = true, paramLabel = "FILE", description = "The recovery key.")
    private Path key;

    @Option(names = "--passphrase-file", paramLabel = "FILE", description = "Of that key. Default: the node's.")
    private Path passphrase;

    @Override
    public Reply run(RunningNode node) throws Exception {
        Ledger ledger = node.ledger();
        if (ledger.health().isRunning()) {
            throw Exit.USAGE.because("the ledger works; change its validators with tallystick propose");
        }
        BlockRef head = ledger.head();
        ValidatorSet next = new ValidatorSet(
                ledger.config().epoch() + 1,
                names.stream()
                        .map(node::validator)
                        .sorted(Comparator.comparing(Validator::key))
                        .toList());
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                new LedgerConfig(next, ledger.config().parameters()));
        Set<TransactionSignature> signatures = new HashSet<>();
        if (Files.exists(file)) {
            RecoveryCertificate begun = RecoveryCertificate.decode(Bytes.wrap(Files.readAllBytes(file)));
            if (!begun.statement().equals(statement)) {
                throw Exit.REJECTED.because(file + " names other validators, or another last block than "
                        + head.height() + "; nothing was signed");
            }
            signatures.addAll(begun.signatures());
        }
        NodeSettings own = passphrase == null
                ? node.settings()
                : new NodeSettings("--", Map.of(Setting.PASSPHRASE_FILE, passphrase.toString()));
        PrivateKey signer = KeyFile.open(key, "recovery", own.secret(Setting.PASSPHRASE_FILE));
        Governance governors = node.governance().governance();
        if (governors.governors().stream().noneMatch(one -> one.recoveryKey().equals(signer.publicKey()))) {
            throw Exit.KEYS.because(key + " is not a recovery key of the genesis");
        }
        signatures.add(RecoveryCertificate.sign(statement, ledger.chainId(), signer));
        RecoveryCertificate certificate = RecoveryCertificate.of(statement, List.copyOf(signatures));
        Files.write(file, certificate.encode().toArray());
        int missing = governors.recoveryThreshold() - signatures.size();
        if (missing > 0) {
            return Reply.ok(
                    "Signed for block " + head.height() + ". Pass " + file + " on; signatures missing: " + missing
                            + ".",
                    "missing",
                    missing);
        } else if (ledger.governance().recover(certificate).join() instanceof RecoveryResult.Rejected why) {
            throw Exit.REJECTED.because(why.reason());
        }
        return Reply.ok("The ledger goes on after block " + head.height() + ".", "missing", 0);
    }
}
