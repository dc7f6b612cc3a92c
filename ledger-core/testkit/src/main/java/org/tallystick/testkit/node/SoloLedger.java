package org.tallystick.testkit.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreCorruption;
import org.tallystick.contract.Contract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.RuntimeFactory;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.node.CodePolicy;
import org.tallystick.internal.node.LedgerOpener;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Genesis.GenesisAccount;
import org.tallystick.model.Governance;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.store.InMemoryStorage;

/** A single-node ledger with real threads, an in-memory store and mock signatures. */
public final class SoloLedger {
    private final PrivateKey nodeKey = PrivateKey.fromSeed(new byte[32]);
    private final MockSigner validatorKey = MockSigner.numbered(7);
    private final List<Contract<?>> contracts = new ArrayList<>(List.of(new TokenContract()));
    private Optional<List<ContractRef>> listed = Optional.empty();
    private final List<GenesisAccount> accounts = new ArrayList<>();
    private final List<ContractRef> withCode = new ArrayList<>();
    private CodePolicy policy = CodePolicy.DEFAULT;
    private Storage storage = new InMemoryStorage();
    private Parameters parameters = Parameters.DEFAULT;
    private MempoolLimits limits = MempoolLimits.DEFAULT;
    private SyncLimits syncLimits = SyncLimits.of(Retention.ARCHIVE);
    private Transport transport = new NoTransport();
    private RuntimeFactory runtime = SystemRuntime::new;
    private final List<Consumer<StoreCorruption>> onStoreCorruption = new ArrayList<>();
    private boolean hasAbsentValidator;
    private Optional<Economy> economy = Optional.empty();
    private Optional<Governance> governance = Optional.empty();

    /** Adds a contract that the genesis lists without code. It runs from the host's classes, so it can observe the node. */
    public SoloLedger contract(Contract<?> contract) {
        contracts.add(contract);
        return this;
    }

    /** Adds a contract whose code is in the genesis, as with the public API. */
    public SoloLedger code(ContractCode value) {
        withCode.add(ContractRef.of(value));
        return this;
    }

    /** Sets the typed clients and the operator's code approval policy. */
    public SoloLedger policy(CodePolicy value) {
        policy = value;
        return this;
    }

    /** Returns the genesis entry for a contract that runs from the host's classes. */
    public static ContractRef withoutCode(Contract<?> contract) {
        Bytes schema = contract.asRecords()
                .map(records -> Bytes.utf8(records.codec().schema().toJson()))
                .orElse(Bytes.EMPTY);
        return new ContractRef(contract.id(), contract.version(), schema);
    }

    /** Overrides the contracts listed in the genesis, which default to the node's contracts. */
    public SoloLedger listed(List<ContractRef> value) {
        listed = Optional.of(value);
        return this;
    }

    /** Adds an account with its own keys to the genesis. */
    public SoloLedger account(GenesisAccount account) {
        accounts.add(account);
        return this;
    }

    /** Sets the ledger's parameters. */
    public SoloLedger parameters(Parameters value) {
        parameters = value;
        return this;
    }

    /** Sets the governors; the contracts that they need are added with {@link #contract}. */
    public SoloLedger governance(Governance value) {
        governance = Optional.of(value);
        return this;
    }

    /** Enables transaction fees. */
    public SoloLedger economy(Economy value) {
        economy = Optional.of(value);
        return contract(new FeesContract());
    }

    /** Sets the store. */
    public SoloLedger storage(Storage value) {
        storage = value;
        return this;
    }

    /** Adds a genesis validator whose node never runs, so this node cannot assume that it has the only copy of the chain. */
    public SoloLedger absentValidator() {
        hasAbsentValidator = true;
        return this;
    }

    /** Sets the mempool limits. */
    public SoloLedger limits(MempoolLimits value) {
        limits = value;
        return this;
    }

    /** Sets the block sync limits. */
    public SoloLedger syncLimits(SyncLimits value) {
        syncLimits = value;
        return this;
    }

    /** Sets the transport, whose peers the test simulates. */
    public SoloLedger transport(Transport value) {
        transport = value;
        return this;
    }

    /** Sets the source of time and threads. */
    public SoloLedger runtime(RuntimeFactory value) {
        runtime = value;
        return this;
    }

    /** Sets the listener for store corruption, used by {@link #openWithAutoRecovery}. */
    public SoloLedger onStoreCorruption(Consumer<StoreCorruption> value) {
        onStoreCorruption.add(value);
        return this;
    }

    /** The genesis of this ledger. */
    public Genesis genesis() {
        List<Validator> validators = new ArrayList<>();
        validators.add(new Validator("alone", validatorKey.publicKey(), new NodeId(nodeKey.publicKey())));
        if (hasAbsentValidator) {
            byte[] seed = {1};
            PrivateKey absent = PrivateKey.fromSeed(Arrays.copyOf(seed, PrivateKey.SEED_SIZE));
            validators.add(new Validator("absent", MockSigner.numbered(8).publicKey(), new NodeId(absent.publicKey())));
        }
        return new Genesis(
                "solo",
                1_700_000_000_000L,
                "sequencer",
                new ValidatorSet(0, validators),
                economy.isPresent(),
                List.of(),
                parameters,
                listed
                        .orElseGet(
                                () -> Stream.concat(contracts.stream().map(SoloLedger::withoutCode), withCode.stream())
                                        .toList())
                        .stream()
                        .sorted((a, b) -> a.id().compareTo(b.id()))
                        .toList(),
                accounts,
                governance,
                economy);
    }

    /** Returns the node's configuration. */
    public NodeConfig config() {
        return new NodeConfig(
                genesis(),
                nodeKey,
                List.of(validatorKey),
                storage,
                transport,
                new SequencerEngine(),
                contracts,
                new MockVerifier(),
                limits,
                syncLimits,
                runtime,
                policy);
    }

    /** Opens the ledger. */
    public Ledger open() {
        return open(config(), Retention.ARCHIVE);
    }

    /** Opens a node without automatic recovery: when its store fails, so does the ledger. */
    public static Ledger open(NodeConfig config, Retention retention) {
        return open(config, retention, Optional.empty());
    }

    /** Opens such a node, optionally as an attachment custodian. */
    public static Ledger open(NodeConfig config, Retention retention, Optional<CustodianSetup> custodian) {
        return LedgerOpener.open(
                config,
                retention,
                List.of(),
                List.of(),
                List.of(),
                custodian,
                false,
                false,
                (ledger, account) -> account);
    }

    /** Opens it as a node that resumes automatically after a disk failure. */
    public Ledger openWithAutoRecovery() {
        return LedgerOpener.open(
                config(),
                Retention.ARCHIVE,
                onStoreCorruption,
                List.of(),
                List.of(),
                Optional.empty(),
                true,
                false,
                (ledger, account) -> account);
    }
}
