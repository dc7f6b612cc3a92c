package org.tallystick.cli.internal.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.EnginePluginOption;
import org.tallystick.cli.internal.command.JarOptions;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.DirectoryOwner;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.cli.internal.governance.CodeCommands;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.text.PosixTimeZone;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;
import org.tallystick.node.internal.DefaultLedger;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.node.internal.setup.SettingsTemplate;
import org.tallystick.proof.Checkpoint;
import org.tallystick.signers.DeviceSigner;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that generate keys and a genesis. They never overwrite a key file, or a genesis that a node has run with. */
public final class NetworkSetupCommands {
    /** Users expect {@code UTC+1} to be east of Greenwich, but as a POSIX rule it is west. */
    private static final Pattern OFFSET_FROM_UTC = Pattern.compile("(?i)(UTC|GMT)[+-]?[0:]*[1-9][0-9:]*");

    private static final Pattern ANY_HOST_OR_PORT = Pattern.compile("(0\\.0\\.0\\.0|\\[[0:]+]):.*|.*:0+");
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.[0-9.]+|\\[::1]):.*");

    private NetworkSetupCommands() {}

    private static void writeText(Path file, String text) throws IOException {
        AtomicFileWriter.write(file, Bytes.utf8(text).toArray());
    }

    /** Validates an option's addresses as a node would, by building a transport without opening it. */
    private static void requireAddresses(Setting setting, String value) {
        new NodeSettings("--", Map.of(setting, value)).transport();
    }

    /** Creates a node's directory, keys and member card. */
    @Command(
            name = "init",
            description = "Create a node's directory, its keys, and a member card with the public keys.")
    public static final class Init implements Local {
        @Parameters(paramLabel = "NAME", description = "The organisation's name.")
        private String name;

        @Option(
                names = "--address",
                paramLabel = "HOST:PORT",
                description = "Where other nodes reach this one. Default: --listen, if it names one host.")
        private String address;

        @Option(
                names = "--listen",
                paramLabel = "HOST:PORT",
                description =
                        "The address for peers. Default: 0.0.0.0 and the port of --address, or else 127.0.0.1:30303.")
        private String listen;

        @Option(
                names = "--join",
                arity = "2",
                paramLabel = "FILE ID",
                hideParamSyntax = true,
                description = "Also join an existing network, with a member's trust file and the chain id.")
        private List<String> network = new ArrayList<>();

        @CommandLine.Mixin
        private NetworkJoiner joiner;

        @Override
        public Reply run(CommandContext program) throws IOException {
            NodeSettings settings = program.wholeNodeAsOwner();
            if (network.size() > 2 || (network.isEmpty() && joiner.hasOptions())) {
                throw Exit.USAGE.because("--peers and the --accept options go with one --join FILE ID");
            } else if (network.isEmpty()) {
                return createNode(settings);
            }
            TrustFile content = joiner.verify(settings, program.file(network.get(0)), network.get(1));
            boolean hasNewKeys = !Files.exists(settings.path(Setting.KEYS));
            Reply created = createNode(settings);
            Reply joined = joiner.join(settings, content, hasNewKeys);
            Map<String, Object> json = new LinkedHashMap<>(created.json());
            json.putAll(joined.json());
            return new Reply(Exit.OK, created.text() + "\n" + joined.text(), json);
        }

        private Optional<String> publicAddress() {
            if (address == null) {
                return Optional.ofNullable(listen)
                        .filter(given -> !ANY_HOST_OR_PORT.matcher(given).matches())
                        .filter(GenesisJson::isAddress);
            } else if (!GenesisJson.isAddress(address)
                    || ANY_HOST_OR_PORT.matcher(address).matches()) {
                throw Exit.USAGE.because(
                        "--address is the HOST:PORT that other nodes dial, such as assen.example:30303");
            }
            return Optional.of(address);
        }

        /** A public address may be that of a router or load balancer, so the node listens on all interfaces. */
        private String listenAddress() {
            if (listen != null || address == null) {
                return Objects.requireNonNullElse(listen, Setting.LISTEN.preset());
            } else if (LOOPBACK.matcher(address).matches()) {
                return address;
            }
            return (address.startsWith("[") ? "[::]" : "0.0.0.0") + address.substring(address.lastIndexOf(':'));
        }

        private Reply createNode(NodeSettings settings) throws IOException {
            Optional<String> reachable = publicAddress();
            requireAddresses(Setting.LISTEN, listenAddress());
            Path file = settings.file(MemberCard.FILE);
            if (Files.exists(file)) {
                throw Exit.USAGE.because(file.getParent() + " has a node already; give another --directory"
                        + (network.isEmpty() ? "" : ", or use tallystick join"));
            }
            settings.createKeys();
            AccountId account = AccountCodec.idOf(settings.account().publicKey());
            Governor governor =
                    new Governor(name, account, settings.recoveryKey(true).publicKey());
            MemberCard card = new MemberCard(settings.validator(name), governor, reachable);
            if (!Files.exists(settings.file(SettingsFile.NAME))) {
                writeText(settings.file(SettingsFile.NAME), SettingsTemplate.of(settings, listenAddress()));
            }
            writeText(file, JsonText.print(card.json()));
            String advice = "Send " + file
                    + " to the others; it has only public keys.\nBack up the .p12 files, and store the passphrase"
                    + " separately.";
            if (!DeviceSigner.isAddress(settings.text(Setting.RECOVERY_KEY))) {
                advice += "\nThen take " + settings.path(Setting.RECOVERY_KEY) + " off this machine.";
            }
            return new Reply(Exit.OK, advice, card.json());
        }
    }

    /** Writes a genesis from member cards, and joins its network. */
    @Command(name = "create", description = "Create a genesis from the initial members' cards, and join its network.")
    public static final class CreateNetwork implements Local {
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
                description = "Governor approvals required per proposal. Default: a majority.")
        private Integer threshold;

        @Option(
                names = "--time-zone",
                paramLabel = "ZONE",
                description = "For dates: Europe/Amsterdam, or a POSIX TZ rule. Default: UTC.")
        private String timeZone = "UTC";

        @Option(
                names = "--jar",
                paramLabel = "JAR",
                description = "Include this jar's contracts in the genesis. Repeatable.")
        private List<Path> jars = new ArrayList<>();

        @CommandLine.Mixin
        private JarOptions jarOptions;

        @CommandLine.Mixin
        private EconomyOptions economyOptions;

        @Option(
                names = "--engine",
                paramLabel = "NAME",
                description = "bft, poa, pow (experimental) or a plug-in. One with fixed validators gets no governors,"
                        + " so any account may make calls. Default: bft.")
        private String engine = BftEngine.NAME;

        @CommandLine.Mixin
        private EnginePluginOption engineJars;

        @CommandLine.Mixin
        private OpenNetworkOption openNetwork;

        @Option(
                names = "--out",
                paramLabel = "FILE",
                defaultValue = "genesis.json",
                description = "The new genesis file. Default: genesis.json.")
        private Path out;

        @Override
        public Reply run(CommandContext program) throws IOException {
            engineJars.applyTo(program);
            NodeSettings settings = program.settings();
            ConsensusEngine chosen = chosenEngine(settings.engines());
            Genesis.Builder builder = settings.genesisBuilderWithApplication(network, engine, List.of());
            jarOptions.packageAll(jars).stream().map(ContractRef::of).forEach(builder::contract);
            List<MemberCard> cards = new ArrayList<>();
            for (Path file : files) {
                MemberCard card = MemberCard.read(file);
                cards.add(card);
                builder.validator(card.validator());
            }
            Optional<Economy> economy = economyOptions.of(cards);
            economy.ifPresent(builder::economy);
            openNetwork.applyTo(builder);
            if (chosen.supportsReconfiguration()) {
                builder.governance(governanceOf(cards));
            } else if (economy.isPresent() || threshold != null) {
                throw Exit.USAGE.because("a ledger with the engine " + engine + " has no governors; leave out"
                        + " --threshold and the options for fees and stake");
            }
            Genesis genesis = DefaultLedger.build(builder.parameters(withTimeZone(timeZone)));
            chosen.require(genesis.validators(), genesis.parameters());
            GenesisFile.Content content = new GenesisFile.Content(
                    genesis,
                    cards.stream()
                            .flatMap(card -> card.address().stream())
                            .distinct()
                            .toList());
            boolean hasNode = program.tenant().isEmpty()
                    && !program.settings().flag(Setting.TENANTS)
                    && Files.isReadable(program.settings().file(MemberCard.FILE));
            Optional<NodeSettings> own = hasNode ? Optional.of(program.wholeNodeAsOwner()) : Optional.empty();
            GenesisFile.save(out, content);
            Reply reply = own.isPresent()
                    ? joinOwnNode(own.get(), content, cards)
                    : notJoined(settings, genesis, "There is no node here, so none has joined.");
            Hash id = GenesisCodec.chainId(genesis);
            String next = "\nSend " + out + " to all members, and confirm its chain id over a separate channel:\n" + id;
            return new Reply(Exit.OK, reply.text() + next, reply.json()).with("id", id);
        }

        private Governance governanceOf(List<MemberCard> cards) {
            Governance majority = Governance.byMajority(
                    cards.stream().map(MemberCard::governor).toList());
            return threshold == null
                    ? majority
                    : new Governance(majority.governors(), threshold, Math.max(threshold, majority.threshold()));
        }

        private ConsensusEngine chosenEngine(EngineRegistry engines) {
            return engines.find(engine).orElseGet(() -> engineJars.named(engine));
        }

        /** A genesis with which the node has never run is replaced, so that the coordinator can correct a mistake. */
        private static Reply joinOwnNode(NodeSettings settings, GenesisFile.Content content, List<MemberCard> cards)
                throws IOException {
            Genesis genesis = content.genesis();
            MemberCard own = MemberCard.read(settings.file(MemberCard.FILE));
            if (cards.stream()
                    .noneMatch(card -> card.validator().equals(own.validator())
                            && card.governor().equals(own.governor()))) {
                return notJoined(
                        settings, genesis, "Your card is NOT in it, or was changed, so this node has not joined.");
            } else if (NetworkJoiner.hasOtherLedger(settings, genesis)) {
                if (NetworkJoiner.hasRun(settings)) {
                    return notJoined(settings, genesis, "This node stays in the other ledger in which it has run.");
                }
                Files.delete(settings.path(Setting.GENESIS));
            }
            return new NetworkJoiner()
                    .join(settings, new TrustFile(genesis, Checkpoint.of(genesis), content.peers()))
                    .with("joined", true);
        }

        private static Reply notJoined(NodeSettings settings, Genesis genesis, String reason) {
            return Reply.ok(summary(genesis, settings.engines()) + reason).with("joined", false);
        }
    }

    /** Returns the default parameters with a time zone, given as a name known to this JDK or as a rule. */
    static org.tallystick.model.Parameters withTimeZone(String zone) {
        if (OFFSET_FROM_UTC.matcher(zone).matches()) {
            throw Exit.USAGE.because("--time-zone " + zone + " is ambiguous, since a POSIX TZ rule counts hours to the"
                    + " west; name the zone, such as Europe/Amsterdam");
        }
        var parameters = org.tallystick.model.Parameters.DEFAULT.toBuilder();
        try {
            boolean isName = ZoneId.getAvailableZoneIds().contains(zone);
            return (isName ? parameters.timeZone(ZoneId.of(zone)) : parameters.timeZone(zone)).build();
        } catch (IllegalArgumentException e) {
            throw Exit.USAGE.because(
                    "--time-zone " + zone + " is neither a supported zone name nor a POSIX TZ rule: " + e.getMessage());
        }
    }

    /** Summarises a genesis for review by an initial member. Each line ends with a line break. */
    public static String summary(Genesis genesis, EngineRegistry engines) {
        String validators =
                commaSeparated(genesis.validators().validators().stream().map(Validator::name));
        String contracts = commaSeparated(
                genesis.contracts().stream().map(contract -> contract.id().name()));
        String code = genesis.contracts().stream()
                .flatMap(contract -> contract.code().stream())
                .map(version -> "Code:       " + CodeCommands.line(version) + "\n")
                .collect(Collectors.joining());
        return "Validators: " + validators + "; " + tolerance(genesis, engines) + "\n"
                + genesis.governance().map(NetworkSetupCommands::governorsLine).orElse("")
                + genesis.economy().map(EconomyOptions::summary).orElse("")
                + GenesisPrivileges.of(genesis)
                + "Time zone:  " + describeZone(genesis.parameters().timeZone()) + "\n"
                + "Contracts:  " + contracts + "\n" + code;
    }

    private static String tolerance(Genesis genesis, EngineRegistry engines) {
        ValidatorSet validators = genesis.validators();
        String engine =
                genesis.engine().equals(BftEngine.NAME) ? "" : "\nEngine:     " + SafeText.quote(genesis.engine());
        return engines.find(genesis.engine())
                .map(known -> validators.hasPowers()
                        ? validators.toleratedCount()
                        : known.faultModel().maxFaulty(validators.size()))
                .map(count -> count + " may fail" + engine)
                .orElse("an unknown number may fail" + engine + "; name its jar in the setting engine-jars");
    }

    private static String describeZone(String rule) {
        return PosixTimeZone.parse(rule).offsets() + (rule.equals(PosixTimeZone.UTC) ? "" : ", by the rule " + rule);
    }

    private static String governorsLine(Governance governance) {
        String names = commaSeparated(
                governance.governors().stream().map(Governor::name).sorted());
        return "Governors:  " + names + "; a decision needs " + governance.threshold() + "\n";
    }

    private static String commaSeparated(Stream<String> names) {
        return names.collect(Collectors.joining(", "));
    }

    /** Checks a trust file or genesis, and stores it in the node's directory. */
    @Command(name = "join", description = "Verify a trust file or genesis, and join its network.")
    public static final class Join implements Local {
        @Parameters(
                index = "0",
                paramLabel = "FILE",
                description = "A member's trust file, or a new network's genesis.")
        private Path file;

        @Parameters(index = "1", paramLabel = "ID", description = "The chain id, as confirmed by the other members.")
        private String id;

        @CommandLine.Mixin
        private NetworkJoiner joiner;

        @Override
        public Reply run(CommandContext program) throws IOException {
            NodeSettings settings = program.wholeNodeAsOwner();
            return joiner.join(settings, joiner.verify(settings, file, id));
        }
    }

    /** Shows, generates or exports a node's keys. */
    @Command(name = "keys", description = "Show the public keys, generate a key, or export the account key.")
    public static final class ShowKeys implements Local {
        @Option(
                names = "--new",
                paramLabel = "FILE",
                description = "Generate a key for another account, for use with --key.")
        private Path newKeyFile;

        @Option(
                names = "--export",
                paramLabel = "FILE",
                description = "Export the account key unencrypted, for the block explorer.")
        private Path exported;

        @Option(
                names = "--card",
                paramLabel = "FILE",
                description = "Write this node's card with its current voting key.")
        private Path card;

        @Option(
                names = "--jwks",
                paramLabel = "NAME",
                description = "Print only a JSON Web Key Set of the application, such as sign-in.")
        private String keySetName;

        @Override
        public Reply run(CommandContext program) throws IOException {
            NodeSettings settings = program.settings();
            if (keySetName != null) {
                return keySet(settings);
            }
            Path home = settings.path(Setting.DIRECTORY);
            if (Stream.of(newKeyFile, card)
                    .anyMatch(file -> file != null && file.normalize().startsWith(home))) {
                DirectoryOwner.require(settings);
            }
            Identity identity = settings.identity();
            Signer key = newKeyFile == null ? settings.account() : newKey(settings);
            if (exported != null) {
                export(key);
            }
            if (card != null) {
                MemberCard first = MemberCard.read(settings.file(MemberCard.FILE));
                MemberCard present =
                        new MemberCard(settings.validator(first.validator().name()), first.governor(), first.address());
                writeText(card, JsonText.print(present.json()));
            }
            Map<String, Object> keys = new LinkedHashMap<>();
            keys.put("account", AccountCodec.idOf(key.publicKey()));
            keys.put("signer", key.publicKey());
            keys.put("node", identity.nodeId());
            if (identity.validatorKey().isPresent()
                    || !settings.text(Setting.VALIDATOR_KEY).isEmpty()) {
                keys.put("voting", settings.validator("any").key());
            }
            // With --new, an application key may not exist yet.
            settings.application().filter(unused -> newKeyFile == null).ifPresent(application -> {
                NodeApplication.Values values = settings.applicationValues().orElseThrow();
                for (String signer : application.signers()) {
                    keys.put(
                            signer + "-account",
                            AccountCodec.idOf(values.signer(signer).publicKey()));
                }
            });
            StringBuilder text = new StringBuilder();
            keys.forEach((name, value) -> text.append(String.format(Locale.ROOT, "%-7s %s\n", name, value)));
            return new Reply(Exit.OK, text.toString(), keys);
        }

        private Reply keySet(NodeSettings settings) {
            if (newKeyFile != null || exported != null || card != null) {
                throw Exit.USAGE.because("--jwks cannot be combined with --new, --export or --card");
            }
            Map<String, Map<String, Object>> sets = settings.application()
                    .orElseThrow(() -> Exit.USAGE.because(
                            "--jwks needs the setting application, which " + settings.file(SettingsFile.NAME)
                                    + " does not have; name the node's directory with --directory"))
                    .keySets(settings.applicationValues().orElseThrow());
            if (!sets.containsKey(keySetName)) {
                throw Exit.USAGE.because("the application's settings have no keys for " + keySetName
                        + (sets.isEmpty() ? "" : ", only for " + String.join(" and ", new TreeSet<>(sets.keySet()))));
            }
            return new Reply(Exit.OK, JsonText.print(sets.get(keySetName)), sets.get(keySetName));
        }

        private Signer newKey(NodeSettings settings) {
            PrivateKey key = PrivateKey.generate(JdkProvider.random());
            KeyFile.create(newKeyFile, NodeSettings.ACCOUNT_KEY, key, settings.secret(Setting.PASSPHRASE_FILE));
            return key;
        }

        private void export(Signer signer) throws IOException {
            if (!(signer instanceof PrivateKey key)) {
                throw Exit.USAGE.because("the account's key is in an HSM or Vault and cannot be exported");
            }
            AtomicFiles.createOwnerOnly(
                    exported, Bytes.utf8(key.toPem(SecretAccess.granted())).toArray(), JdkProvider.random());
            GitIgnore.ifInRepository(exported);
        }
    }
}
