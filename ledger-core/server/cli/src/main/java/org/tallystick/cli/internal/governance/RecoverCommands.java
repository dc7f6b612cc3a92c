package org.tallystick.cli.internal.governance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.RecoveryResult;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.ConfigChanges;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.SafeText;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Disaster recovery commands. Governors collect their signatures in a file, and each operator accepts the result. */
@Command(
        name = "recover",
        description = "Restart a chain that has permanently lost its quorum.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {RecoverCommands.Sign.class, RecoverCommands.Cosign.class, RecoverCommands.Accept.class})
public final class RecoverCommands {
    /** The file of signatures collected so far, and this governor's key. */
    static final class Signatures {
        @Parameters(index = "0", paramLabel = "FILE", description = "Collects the signatures.")
        private Path file;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "VALIDATOR", description = "The remaining validators.")
        private List<String> names;

        @Option(
                names = "--key",
                paramLabel = "FILE",
                description = "The recovery key. Default: the setting recovery-key.")
        private Path key;

        RecoveryCertificate read() throws IOException, MalformedException {
            return RecoveryCertificate.decode(Bytes.wrap(InputFiles.read(file)));
        }

        /** Signs a recovery statement and adds the signature to the file, which must be new or for the same statement. */
        RecoveryCertificate add(RecoveryStatement statement, NodeSettings settings)
                throws IOException, MalformedException {
            return AtomicFileWriter.withExclusiveLock(file, () -> readSignAndWrite(statement, settings));
        }

        private RecoveryCertificate readSignAndWrite(RecoveryStatement statement, NodeSettings settings)
                throws IOException, MalformedException {
            Set<TransactionSignature> signatures = new HashSet<>(Files.exists(file) ? read().signatures() : List.of());
            if (!signatures.isEmpty() && !read().statement().equals(statement)) {
                throw Exit.REJECTED.because(file + " names other validators or governors, or another last block than "
                        + statement.height() + "; nothing was signed");
            }
            Signer signer = key == null
                    ? settings.recoveryKey(false)
                    : KeyFile.open(key, NodeSettings.RECOVERY_KEY, settings.secret(Setting.PASSPHRASE_FILE));
            boolean isOfGovernor = statement.config().governance().stream()
                    .flatMap(governance -> governance.governors().stream())
                    .anyMatch(governor -> governor.recoveryKey().equals(signer.publicKey()));
            if (!isOfGovernor) {
                throw Exit.KEYS.because(
                        (key == null ? signer.publicKey() : key) + " is not the recovery key of a current governor");
            }
            signatures.add(RecoveryCertificate.sign(statement, GenesisCodec.chainId(settings.genesis()), signer));
            RecoveryCertificate certificate = RecoveryCertificate.of(statement, List.copyOf(signatures));
            AtomicFileWriter.write(file, certificate.encode().toArray());
            return certificate;
        }
    }

    @Command(name = "cosign", description = "Sign a recovery that another governor has started, without a node.")
    static final class Cosign implements Local {
        @CommandLine.Mixin
        private Signatures given;

        /** Describes everything that the signature authorises, because the file's author can pair any key with a known name. */
        private static String describe(LedgerConfig next) {
            StringBuilder text = new StringBuilder();
            ValidatorSet validators = next.validators();
            for (int index = 0; index < validators.size(); index++) {
                Validator validator = validators.get(index);
                text.append("\nValidator " + SafeText.quote(validator.name()) + ": power " + validators.power(index)
                        + " of " + validators.totalPower() + ", key " + validator.key() + ", node " + validator.node());
            }
            next.governance().ifPresent(governance -> {
                for (Governor governor : governance.governors()) {
                    text.append("\nGovernor " + SafeText.quote(governor.name()) + ": account " + governor.account()
                            + ", recovery key " + governor.recoveryKey());
                }
                text.append("\nOf these " + governance.governors().size() + " governors a decision needs "
                        + governance.threshold() + " and a recovery " + governance.recoveryThreshold()
                        + ". Decisions wait " + governance.delayMs() + " ms.");
            });
            return text + "\n" + next.parameters();
        }

        @Override
        public Reply run(CommandContext program) throws Exception {
            RecoveryStatement statement = given.read().statement();
            List<Validator> next = statement.config().validators().validators();
            List<String> inFile = next.stream().map(Validator::name).sorted().toList();
            List<String> typed = given.names.stream().sorted().toList();
            if (!inFile.equals(typed)) {
                throw Exit.REJECTED.because(given.file + " names other validators; nothing was signed");
            }
            given.add(statement, program.settings());
            Hash id = statement.id(GenesisCodec.chainId(program.settings().genesis()));
            String text = "Signed recovery " + id
                    + ".\nPass it on only if a governor whose node you trust was shown the same id.\nIt resumes"
                    + " after block " + statement.height() + " " + statement.block() + ", at the time "
                    + Instant.ofEpochMilli(statement.timestamp()) + ", with:"
                    + describe(statement.config());
            return Reply.ok(text)
                    .with("id", id)
                    .with("height", Long.toString(statement.height()))
                    .with("block", statement.block());
        }
    }

    @Command(
            name = "sign",
            description = {
                "Sign a recovery on a running node.",
                "Each governor runs this with the same validators and passes FILE on. The last signature that is needed applies it.",
                "The operator of every other node then runs recover accept with the id that this prints."
            })
    static final class Sign implements Remote {
        @CommandLine.Mixin
        private Signatures given;

        @Option(
                names = "--without-governor",
                paramLabel = "NAME",
                description = "Also remove a permanently lost governor. Repeatable.")
        private List<String> removedGovernors = new ArrayList<>();

        @Override
        public Reply run(RunningNode node) throws Exception {
            Ledger ledger = node.ledger();
            if (ledger.health().isRunning()) {
                throw Exit.USAGE.because("the ledger works; change its validators with tallystick propose");
            }
            // Steps without a loss code are those for a validator whose peers have a quorum.
            Optional<Health.Finding> suspension = ledger.health()
                    .reason()
                    .filter(reason -> reason.cause() == Health.Cause.SUSPENDED && reason.needsAttention())
                    .filter(reason -> reason.detail("lossCode").isEmpty());
            if (suspension.isPresent()) {
                throw Exit.USAGE.because("a recovery would fork this node from the ledger. "
                        + suspension.get().remedy());
            }
            Governance activeGovernance = node.governance()
                    .activeConfig(ledger.head().height() + 1)
                    .governance()
                    .orElseThrow();
            BlockRef head = ledger.head();
            List<Validator> staying = given.names.stream()
                    .map(node::validator)
                    .sorted(Comparator.comparing(Validator::key))
                    .toList();
            LedgerConfig next = ledger.config().next(staying).with(remainingGovernors(node));
            // The order and timestamp must not depend on local state, since all governors must sign the same bytes.
            long timestamp = head.timestamp().toEpochMilli() + 1;
            RecoveryStatement statement = new RecoveryStatement(head.height(), head.hash(), timestamp, next);
            RecoveryCertificate certificate = given.add(statement, node.settings());
            Hash id = statement.id(ledger.chainId());
            int missing = activeGovernance.recoveryThreshold()
                    - certificate.signatures().size();
            if (missing > 0) {
                String text = "Signed recovery " + id + " for block " + head.height() + ". Pass " + given.file
                        + " on; signatures missing: " + missing + ".";
                return Reply.ok(text).with("id", id).with("missing", missing);
            }
            RecoveryResult result = ledger.governance().recover(certificate).join();
            if (result instanceof RecoveryResult.Rejected why) {
                throw Exit.REJECTED.because(why.reason());
            }
            String text = "The ledger resumes after block " + head.height()
                    + ". At every other node: tallystick recover accept " + id;
            return Reply.ok(text).with("id", id).with("missing", 0);
        }

        private Governance remainingGovernors(RunningNode node) {
            List<Change> removals = removedGovernors.stream()
                    .<Change>map(name ->
                            new Change.RemoveGovernor(node.governor(name).account()))
                    .toList();
            return ConfigChanges.apply(node.ledger().config(), removals)
                    .governance()
                    .orElseThrow();
        }
    }

    /** Separate from {@link CodeCommands.Accept}: an attacker could present a recovery id as a code hash, or vice versa. */
    @Command(name = "accept", description = "Let this node follow a recovery.")
    static final class Accept implements Remote {
        @Parameters(paramLabel = "ID", description = "The recovery id, as confirmed by the current governors.")
        private Hash id;

        @Override
        public Reply run(RunningNode node) {
            node.ledger().governance().acceptRecovery(id);
            return Reply.ok(afterRecoveryWasAccepted(node)).with("id", id);
        }

        private static String afterRecoveryWasAccepted(RunningNode node) {
            List<Health.Finding> offers = node.ledger().health().findings(Health.Cause.RECOVERY_PENDING);
            if (!offers.isEmpty()) {
                return "Accepted. But this node does not follow another one. "
                        + offers.get(0).text();
            }
            return "Accepted. The node follows the recovery as soon as a peer offers it.";
        }
    }
}
