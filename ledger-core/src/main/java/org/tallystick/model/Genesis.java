package org.tallystick.model;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.support.Experimental;

/**
 * The genesis of a ledger. The hash of its canonical binary encoding is the chain id.
 *
 * @param network a display name, 1 to 64 bytes of UTF-8
 * @param timestamp the genesis block's, in milliseconds since 1970-01-01T00:00Z
 * @param engine the consensus engine's name
 * @param validators the first epoch's validators
 * @param openNetwork whether any node may connect; otherwise only the validators' nodes and {@code nodes}
 * @param nodes the admitted non-validator nodes
 * @param parameters the first settings
 * @param contracts the first contracts, with the code of those that are not built in; in ascending order, none twice
 * @param accounts accounts that exist from the start with keys of their own, in ascending order of their id
 * @param governance the first governors; empty when validators and parameters never change
 * @param economy the token in which transactions pay fees; empty when they are free
 */
public record Genesis(
        String network,
        long timestamp,
        String engine,
        ValidatorSet validators,
        boolean openNetwork,
        List<NodeId> nodes,
        Parameters parameters,
        List<ContractRef> contracts,
        List<GenesisAccount> accounts,
        Optional<Governance> governance,
        @Experimental Optional<Economy> economy) {
    /** The governance contract; listed exactly when the ledger has governors. */
    public static final ContractId GOVERNANCE_CONTRACT = new ContractId("governance");

    /** The registry contract, through which governors release other contracts. */
    public static final ContractId REGISTRY_CONTRACT = new ContractId("registry");

    /** The membership contract, present on ledgers where only admitted accounts can write. */
    public static final ContractId MEMBERS_CONTRACT = new ContractId("members");

    /** The contract that batches calls into one transaction. It is always present, so it is never listed in the genesis. */
    public static final ContractId BATCH_CONTRACT = new ContractId("batch");

    /** The contract for four-eyes approval. */
    public static final ContractId APPROVALS_CONTRACT = new ContractId("approvals");

    /** The fees contract; listed exactly when the ledger has an economy. */
    public static final ContractId FEES_CONTRACT = new ContractId("fees");

    /** The staking contract; listed exactly when the economy has staking. */
    public static final ContractId STAKING_CONTRACT = new ContractId("staking");

    private static final ContractId TOKEN_CONTRACT = new ContractId("token");

    /** The maximum number of nodes, including validators, on a ledger with the contract {@code members}. */
    public static final int MAX_MEMBER_NODES = 1_000;

    /** The maximum number of admitted non-validator nodes. */
    public static final int MAX_NODES = 10_000;

    /** The maximum number of contracts. */
    public static final int MAX_CONTRACTS = 256;

    /** The maximum number of genesis accounts with explicit keys. */
    public static final int MAX_ACCOUNTS = 10_000;

    /** An account in the initial state. */
    public record GenesisAccount(AccountId id, AccountRecord record) {
        public GenesisAccount {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(record, "record");
        }
    }

    /**
     * Starts a genesis with the default settings and nothing else. The lists may be given in any order.
     *
     * @param network a display name, 1 to 64 bytes of UTF-8
     * @param engine the consensus engine's name
     * @param timestamp the time of the genesis block, in whole milliseconds; usually now
     */
    public static Builder builder(String network, String engine, Instant timestamp) {
        return new Builder(network, engine, timestamp);
    }

    /** Checks order and bounds, and copies the lists. */
    @Experimental
    public Genesis {
        Objects.requireNonNull(validators, "validators");
        Objects.requireNonNull(parameters, "parameters");
        nodes = List.copyOf(nodes);
        contracts = List.copyOf(contracts);
        accounts = List.copyOf(accounts);
        TextBounds.requireUtf8(network, 1, 64, "the network's name");
        if (timestamp < 0) {
            throw new IllegalArgumentException("the genesis timestamp must not be negative");
        }
        if (!engine.matches("[a-z][a-z0-9-]{0,31}")) {
            throw new IllegalArgumentException(
                    "an engine's name is at most 32 of a-z, 0-9 and '-': " + TextBounds.quoted(engine, 32));
        }
        if (validators.epoch() != 0) {
            throw new IllegalArgumentException("the first epoch is 0, not " + validators.epoch());
        }
        requireAtMost(MAX_NODES, nodes, "nodes");
        requireAtMost(MAX_CONTRACTS, contracts, "contracts");
        requireAtMost(MAX_ACCOUNTS, accounts, "accounts");
        requireUnique(nodes, "nodes");
        requireUnique(contracts.stream().map(ContractRef::id).toList(), "contracts");
        requireUnique(accounts.stream().map(GenesisAccount::id).toList(), "accounts");
        if (contracts.stream().anyMatch(contract -> contract.id().equals(BATCH_CONTRACT))) {
            throw new IllegalArgumentException("the contract batch is built into every ledger and must not be listed");
        }
        boolean listed = contracts.stream().anyMatch(contract -> contract.id().equals(GOVERNANCE_CONTRACT));
        if (listed != governance.isPresent()) {
            throw new IllegalArgumentException(
                    "a genesis must have both governors and the contract governance, or neither;"
                            + " this one has only the " + (listed ? "contract" : "governors"));
        }
        if (contracts.stream().anyMatch(contract -> contract.id().equals(MEMBERS_CONTRACT))) {
            if (governance.isEmpty()) {
                throw new IllegalArgumentException(
                        "a closed or hybrid network needs governors, who name its gatekeepers");
            }
            requireAtMost(MAX_MEMBER_NODES - validators.size(), nodes, "further nodes in a closed or hybrid network");
        }
        requireContractsOf(economy, contracts);
        if (economy.isPresent() && !openNetwork) {
            throw new IllegalArgumentException(
                    "a ledger with an economy is an open network, to which any node may connect");
        }
        if (economy.flatMap(Economy::staking).isPresent()) {
            economy.get().staking().get().requireFits(new LedgerConfig(validators, parameters, governance));
        }
        if (governance.isPresent()) {
            Governance.requireProposalCapacity(parameters);
            if (validators.size() > Governance.MAX_VALIDATORS) {
                throw new IllegalArgumentException("a ledger with governors has at most " + Governance.MAX_VALIDATORS
                        + " validators, not " + validators.size());
            }
        }
    }

    /** A genesis without an economy. */
    public Genesis(
            String network,
            long timestamp,
            String engine,
            ValidatorSet validators,
            boolean openNetwork,
            List<NodeId> nodes,
            Parameters parameters,
            List<ContractRef> contracts,
            List<GenesisAccount> accounts,
            Optional<Governance> governance) {
        this(
                network,
                timestamp,
                engine,
                validators,
                openNetwork,
                nodes,
                parameters,
                contracts,
                accounts,
                governance,
                Optional.empty());
    }

    private static void requireContractsOf(Optional<Economy> economy, List<ContractRef> contracts) {
        List<ContractId> listed = contracts.stream().map(ContractRef::id).toList();
        if (economy.isPresent() != listed.contains(FEES_CONTRACT)) {
            throw new IllegalArgumentException("a genesis must have both an economy and the contract fees, or neither");
        }
        if (economy.flatMap(Economy::staking).isPresent() != listed.contains(STAKING_CONTRACT)) {
            throw new IllegalArgumentException(
                    "a genesis must have both staking terms and the contract staking, or neither");
        }
        if (economy.isPresent() && !listed.contains(TOKEN_CONTRACT)) {
            throw new IllegalArgumentException("a genesis with an economy must list the contract token");
        }
        if (economy.isPresent() && listed.contains(MEMBERS_CONTRACT)) {
            throw new IllegalArgumentException(
                    "a closed or hybrid network has quotas instead of fees; leave out the economy, or the contract members");
        }
    }

    private static void requireAtMost(int max, List<?> list, String what) {
        if (list.size() > max) {
            throw new IllegalArgumentException("a genesis has at most " + max + " " + what + ", not " + list.size());
        }
    }

    private static <T extends Comparable<T>> void requireUnique(List<T> list, String what) {
        Set<T> seen = new HashSet<>();
        for (int i = 0; i < list.size(); i++) {
            if (!seen.add(list.get(i)) || (i > 0 && list.get(i - 1).compareTo(list.get(i)) > 0)) {
                throw new IllegalArgumentException(
                        "the " + what + " of a genesis must be in ascending order, without duplicates");
            }
        }
    }

    /** The validators, parameters and governors of the first epoch. */
    public LedgerConfig config() {
        return new LedgerConfig(validators, parameters, governance);
    }

    /** Returns this genesis with code hashes in place of contract code: enough to verify proofs, but not to run a node. */
    public Genesis withoutClasses() {
        List<ContractRef> hashes =
                contracts.stream().map(ContractRef::withoutClasses).toList();
        return new Genesis(
                network,
                timestamp,
                engine,
                validators,
                openNetwork,
                nodes,
                parameters,
                hashes,
                accounts,
                governance,
                economy);
    }

    /** Returns the staking terms and initial stakes of a proof-of-stake ledger. */
    @Experimental
    public Optional<Economy.Staking> staking() {
        return economy.flatMap(Economy::staking);
    }

    /**
     * Returns how long a light client trusts a block's validators: two thirds of the unbonding delay, which leaves time to
     * report misbehaviour. Empty without staking, where trust does not expire.
     */
    public Optional<Duration> trustingPeriod() {
        return staking()
                .map(staking -> Duration.ofMillis(staking.terms().unbonding().toMillis() * 2 / 3));
    }

    /** Whether the contract is listed in the genesis. */
    public boolean lists(ContractId contract) {
        return contracts.stream().anyMatch(listed -> listed.id().equals(contract));
    }

    /** Whether the node is allowed to connect at genesis. */
    public boolean admits(NodeId node) {
        return openNetwork || nodes.contains(node) || validators.indexOf(node).isPresent();
    }

    /** Builds a genesis. Not thread-safe. */
    public static final class Builder {
        private final String network;
        private final String engine;
        private final List<Validator> validators = new ArrayList<>();
        private final List<Long> powers = new ArrayList<>();
        private final List<NodeId> nodes = new ArrayList<>();
        private final List<ContractRef> contracts = new ArrayList<>();
        private final List<GenesisAccount> accounts = new ArrayList<>();
        private Instant timestamp;
        private boolean openNetwork;
        private Parameters parameters = Parameters.DEFAULT;
        private Governance governance;
        private Economy economy;
        private ZoneId timeZone;
        private Integer protocol;

        private Builder(String network, String engine, Instant timestamp) {
            this.network = network;
            this.engine = engine;
            this.timestamp = timestamp;
        }

        /** Sets the genesis time. */
        public Builder timestamp(Instant value) {
            timestamp = Objects.requireNonNull(value);
            return this;
        }

        /** Adds an initial validator with a voting power of 1. */
        public Builder validator(Validator value) {
            return validator(value, 1);
        }

        /** Adds an initial validator with the given voting power, from 1 to {@link ValidatorSet#MAX_POWER}. */
        public Builder validator(Validator value, long power) {
            validators.add(value);
            powers.add(power);
            return this;
        }

        /** Allows a non-validator node to connect. */
        public Builder node(NodeId value) {
            nodes.add(value);
            return this;
        }

        /**
         * Restricts connections to admitted nodes and writes to admitted accounts. Adds the {@code access} and {@code members}
         * contracts. From {@linkplain #protocol protocol} 3, each validator's organisation starts with a gatekeeper.
         */
        public Builder closedNetwork() {
            openNetwork = false;
            return contract(new ContractId("access"), 1).contract(MEMBERS_CONTRACT, 1);
        }

        /** Like {@link #closedNetwork}, except that any node may connect and read. */
        public Builder hybridNetwork() {
            return closedNetwork().openNetwork();
        }

        /** Allows any node to connect. */
        public Builder openNetwork() {
            openNetwork = true;
            return this;
        }

        /** Sets the initial parameters; the default is {@link Parameters#DEFAULT}. */
        public Builder parameters(Parameters value) {
            parameters = value;
            return this;
        }

        /**
         * Sets the time zone in which contracts compute dates, overriding that of the {@link #parameters} (UTC by default). See
         * {@link Parameters.Builder#timeZone(ZoneId)}.
         */
        public Builder timeZone(ZoneId value) {
            timeZone = Objects.requireNonNull(value, "value");
            return this;
        }

        /**
         * Sets the protocol version, overriding that of the {@link #parameters} (1 by default). Choose the highest for a new
         * ledger. In a program that builds its genesis at every start, write the number, since it is part of the chain id.
         */
        public Builder protocol(int version) {
            protocol = version;
            return this;
        }

        /** Adds a built-in contract at the given version (1 or higher). */
        public Builder contract(ContractId id, int version) {
            return contract(new ContractRef(id, version));
        }

        /** Adds a contract and its code: {@code contract(ContractRefs.of(new Guestbook()))}. */
        public Builder contract(ContractRef value) {
            contracts.add(value);
            return this;
        }

        /** Adds an account with explicit keys; its id must be derived from one of them. Not needed for single-key accounts. */
        public Builder account(AccountId id, AccountRecord keys) {
            accounts.add(new GenesisAccount(id, keys));
            return this;
        }

        /** Sets the governors (none by default), and lists the contracts {@code governance} and {@code registry}. */
        public Builder governance(Governance value) {
            governance = value;
            return contract(GOVERNANCE_CONTRACT, 1).contract(REGISTRY_CONTRACT, 1);
        }

        /**
         * Configures an open network with fees, and lists {@code fees} and {@code token}. Incompatible with members. With
         * staking it also lists {@code staking}, derives voting powers from the stakes, and sets a heartbeat of at most an hour
         * if the parameters have none.
         */
        @Experimental
        public Builder economy(Economy value) {
            economy = Objects.requireNonNull(value, "value");
            if (value.staking().isPresent()) {
                contract(STAKING_CONTRACT, 1);
            }
            return openNetwork().contract(FEES_CONTRACT, 1).contract(TOKEN_CONTRACT, 1);
        }

        private Optional<Economy.Staking> staking() {
            return Optional.ofNullable(economy).flatMap(Economy::staking);
        }

        private Parameters initialParameters() {
            Parameters.Builder first = parameters.toBuilder();
            if (protocol != null) {
                first.protocol(protocol);
            }
            if (timeZone != null) {
                first.timeZone(timeZone);
            }
            if (parameters.heartbeatMs() == 0) {
                staking()
                        .ifPresent(staking -> first.heartbeat(
                                Collections.min(List.of(staking.terms().maxHeartbeat(), Duration.ofHours(1)))));
            }
            return first.build();
        }

        /**
         * Builds the genesis.
         *
         * @throws IllegalArgumentException if a part is missing, duplicated or out of bounds
         */
        public Genesis build() {
            return new Genesis(
                    network,
                    timestamp.toEpochMilli(),
                    engine,
                    new ValidatorSet(
                            0,
                            validators,
                            staking()
                                    .map(Economy.Staking::powers)
                                    .filter(own -> own.size() == powers.size())
                                    .orElse(powers)),
                    openNetwork,
                    nodes.stream().sorted().toList(),
                    initialParameters(),
                    contracts.stream()
                            .distinct()
                            .sorted(Comparator.comparing(ContractRef::id))
                            .toList(),
                    accounts.stream()
                            .sorted(Comparator.comparing(GenesisAccount::id))
                            .toList(),
                    Optional.ofNullable(governance),
                    Optional.ofNullable(economy));
        }
    }
}
