package org.tallystick.node.cli;

import static org.tallystick.internal.codec.JsonText.object;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cli.Tallystick.Local;
import org.tallystick.node.cli.Tallystick.Reply;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that make keys and a genesis. None replaces a file with keys or a genesis. */
final class FoundingCommands {
    private FoundingCommands() {}

    private static void writeText(Path file, String text) throws IOException {
        WholeFile.write(file, Bytes.utf8(text).toArray());
    }

    @Command(name = "init", description = "Make a node's directory, its keys, and a card with the public ones.")
    static final class Init implements Local {
        @Parameters(paramLabel = "NAME", description = "Of the organisation.")
        private String name;

        @Option(
                names = "--listen",
                paramLabel = "HOST:PORT",
                description = "For other nodes. Default: 127.0.0.1:30303.")
        private String listen = Setting.LISTEN.preset();

        @Override
        public Reply run(Tallystick program) throws IOException {
            NodeSettings settings = program.settingsAsOwner();
            new NodeSettings("--", Map.of(Setting.LISTEN, listen)).transport();
            Path file = settings.file(MemberCard.FILE);
            if (Files.exists(file)) {
                throw Exit.USAGE.because(file.getParent() + " has a node already; give another --directory");
            }
            Validator validator = settings.createKeys().validator(name);
            Path recovery = settings.file("recovery.p12");
            MemberCard card = new MemberCard(
                    validator,
                    new Governor(
                            name,
                            AccountCodec.idOf(settings.account().publicKey()),
                            KeyFile.openOrCreate(recovery, "recovery", settings.secret(Setting.PASSPHRASE_FILE))
                                    .publicKey()));
            Files.createDirectories(settings.path(Setting.CONTRACTS));
            if (!Files.exists(settings.file(Tallystick.FILE))) {
                writeText(
                        settings.file(Tallystick.FILE),
                        Stream.of(Setting.values())
                                .filter(setting -> setting != Setting.DIRECTORY)
                                .map(setting -> "# " + setting.meaning() + ".\n"
                                        + (setting == Setting.LISTEN
                                                ? "listen=" + listen
                                                : "#" + setting.key() + "=" + setting.preset())
                                        + "\n")
                                .collect(Collectors.joining("\n")));
            }
            writeText(file, JsonText.print(card.json()));
            return new Reply(
                    Exit.OK,
                    "Send " + file
                            + " to the others; it has only public keys.\nBack up the .p12 files, and apart from them the passphrase.\nThen take "
                            + recovery + " off this machine.",
                    card.json());
        }
    }

    @Command(name = "found", description = "Write a genesis from the founders' cards and this node's contracts.")
    static final class Found implements Local {
        @Parameters(index = "0", paramLabel = "NETWORK", description = "The ledger's name.")
        private String network;

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "CARD",
                description = "Each becomes a validator and a governor.")
        private List<Path> files;

        @Option(
                names = "--threshold",
                paramLabel = "N",
                description = "Governors that decide. Default: more than half.")
        private Integer threshold;

        @Option(names = "--any-account", description = "Let accounts make calls without being admitted.")
        private boolean anyAccount;

        @Option(
                names = "--out",
                paramLabel = "FILE",
                defaultValue = "genesis.json",
                description = "Default: genesis.json.")
        private Path out;

        @Override
        public Reply run(Tallystick program) throws IOException {
            Genesis.Builder builder = NodeSettings.founding(network, ContractJars.load(program.settings()));
            List<Governor> governors = new ArrayList<>();
            for (Path file : files) {
                MemberCard card = MemberCard.read(file);
                builder.validator(card.validator());
                governors.add(card.governor());
            }
            governors.sort(Comparator.comparing(Governor::account));
            int majority = files.size() / 2 + 1;
            int deciding = Objects.requireNonNullElse(threshold, majority);
            Genesis genesis = (anyAccount ? builder : builder.closedNetwork())
                    .governance(new Governance(governors, deciding, Math.max(deciding, majority)))
                    .build();
            GenesisFile.save(out, genesis);
            Hash id = GenesisCodec.chainId(genesis);
            return Reply.ok(
                    summary(genesis) + "Send " + out + " to all, and tell them its id in another way:\n" + id,
                    "id",
                    id);
        }
    }

    private static String summary(Genesis genesis) {
        return "Validators: "
                + genesis.validators().validators().stream()
                        .map(Validator::name)
                        .collect(Collectors.joining(", ")) + "; "
                + genesis.validators().maxFaulty() + " may fail\n"
                + genesis.governance()
                        .map(all -> "Governors:  "
                                + all.governors().stream()
                                        .map(Governor::name)
                                        .sorted()
                                        .collect(Collectors.joining(", "))
                                + "; a decision needs " + all.threshold() + "\n")
                        .orElse("")
                + "Contracts:  "
                + genesis.contracts().stream()
                        .map(contract -> contract.id().name())
                        .collect(Collectors.joining(", ")) + "\n";
    }

    @Command(name = "join", description = "Check a genesis, and make it this node's.")
    static final class Join implements Local {
        @Parameters(index = "0", paramLabel = "GENESIS", description = "The file.")
        private Path file;

        @Parameters(index = "1", paramLabel = "ID", description = "The ledger's id, as the others told it.")
        private String id;

        @Option(names = "--peers", paramLabel = "HOST:PORT,...", description = "Other nodes.")
        private String peers = "";

        @Override
        public Reply run(Tallystick program) throws IOException {
            NodeSettings settings = program.settingsAsOwner();
            new NodeSettings("--", Map.of(Setting.PEERS, peers)).transport();
            Genesis genesis = GenesisFile.load(file);
            if (!GenesisCodec.chainId(genesis).toHex().equalsIgnoreCase(id)) {
                throw Exit.OTHER_LEDGER.because(
                        file + " is the genesis of another ledger than " + id + "; ask for both again");
            } else if (Files.exists(settings.path(Setting.GENESIS))
                    && !settings.genesis().equals(genesis)) {
                throw Exit.OTHER_LEDGER.because("this node has joined another ledger; give another --directory");
            }
            MemberCard own = MemberCard.read(settings.file(MemberCard.FILE));
            boolean founder = genesis.validators().validators().contains(own.validator());
            boolean governor = genesis.governance()
                    .filter(all -> all.governors().contains(own.governor()))
                    .isPresent();
            GenesisFile.save(settings.path(Setting.GENESIS), genesis);
            if (!peers.isEmpty()) {
                Files.writeString(
                        settings.file(Tallystick.FILE),
                        "\npeers=" + peers + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
            return Reply.ok(
                    summary(genesis)
                            + (founder && governor
                                    ? "Your card is in it unchanged. Next: tallystick run"
                                    : "Your card is NOT in it, or was changed. If you are a founder, stop here.\nOtherwise ask the governors to admit you, then: tallystick run"),
                    "validator",
                    founder,
                    "governor",
                    governor);
        }
    }

    @Command(name = "keys", description = "Show the public keys, make another key, or export the account's.")
    static final class ShowKeys implements Local {
        @Option(names = "--new", paramLabel = "FILE", description = "Make the key of another account, for --key.")
        private Path made;

        @Option(
                names = "--export",
                paramLabel = "FILE",
                description = "Write the account's key unprotected, for the page.")
        private Path exported;

        @Override
        public Reply run(Tallystick program) throws IOException {
            NodeSettings settings = program.settings();
            Identity identity = settings.identity();
            PrivateKey key = made == null ? settings.account() : PrivateKey.generate(JdkProvider.random());
            if (made != null) {
                KeyFile.create(made, NodeSettings.ACCOUNT_KEY, key, settings.secret(Setting.PASSPHRASE_FILE));
            }
            if (exported != null) {
                OwnerOnlyFile.create(
                        exported, Bytes.utf8(key.toPem(SecretAccess.granted())).toArray(), JdkProvider.random());
            }
            Map<String, Object> all = object(
                    "account",
                    AccountCodec.idOf(key.publicKey()),
                    "signer",
                    key.publicKey(),
                    "node",
                    identity.nodeId(),
                    "voting",
                    identity.validatorKey().map(PrivateKey::publicKey).orElse(null));
            return new Reply(
                    Exit.OK,
                    all.keySet().stream()
                            .map(name -> String.format(Locale.ROOT, "%-8s%s\n", name, all.get(name)))
                            .collect(Collectors.joining()),
                    all);
        }
    }
}
