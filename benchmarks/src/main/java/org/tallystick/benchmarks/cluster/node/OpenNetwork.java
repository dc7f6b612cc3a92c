package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.benchmarks.cluster.control.LoadAccount;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.StakingTerms;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.support.AtomicFiles;

/**
 * The genesis additions for a cluster with fees and staking. All nodes but the last are genesis validators; the last registers
 * at runtime. The stakes allow any one of four nodes to fail.
 *
 * @param secret the secret from which load, operator and delegator keys are derived
 */
public record OpenNetwork(Bytes secret) {
    /** The maximum number of load accounts, as each has a balance in the genesis. */
    public static final int MAX_ACCOUNTS = 5_000;

    /** The stake of the joining validator. */
    public static final Amount NEWCOMER_STAKE = Amount.of(3_000_000_000L);

    /** The stake delegated to the first node. */
    public static final Amount DELEGATION = Amount.of(1_000_000_000);

    /** Enough for any call in a run, because the price cap is low. */
    public static final Fee FEE = Fee.upTo(Amount.of(20_000_000));

    static final String FILE = "open-network";

    private static final Amount GENESIS_STAKE = Amount.of(4_000_000_000L);
    private static final Amount BALANCE = Amount.of(1_000_000_000_000L);
    private static final int COMMISSION = 10;
    private static final int DELEGATOR = LoadAccount.TREASURY - 1;

    /** A closed loop saturates the nodes, so without a cap the price would rise until the load stalls. */
    private static final Economy.FeeTerms FEES = new Economy.FeeTerms(1, 8, 4, 2_000_000, 10_000);

    /** Short rounds, so that rewards appear quickly. A killed node is suspended only after many of them. */
    private static final StakingTerms TERMS = new StakingTerms(
            31, Amount.of(1_000_000_000), Duration.ofHours(8), Duration.ofMinutes(1), Duration.ofSeconds(2), 100, 10);

    /** Loads the settings from a cluster directory; empty for a closed network. */
    static Optional<OpenNetwork> in(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return Files.exists(file)
                ? Optional.of(new OpenNetwork(Bytes.wrap(Files.readAllBytes(file))))
                : Optional.empty();
    }

    static OpenNetwork create(Path directory) throws IOException {
        SecureRandom random = new SecureRandom();
        byte[] secret = new byte[Hash.SIZE];
        random.nextBytes(secret);
        AtomicFiles.createOwnerOnly(directory.resolve(FILE), secret, random);
        return new OpenNetwork(Bytes.wrap(secret));
    }

    /** The number of nodes that are genesis validators. */
    static int genesisValidators(int nodes) {
        return Math.max(1, nodes - 1);
    }

    /** Adds the economy, and backdates the genesis so that the first election is due immediately. */
    void amend(Genesis.Builder genesis, int nodes, int accounts) {
        Map<AccountId, Amount> balances = new HashMap<>();
        fundedAccounts(nodes, accounts).forEach(account -> balances.put(account, BALANCE));
        List<Economy.InitialStake> initialStakes = IntStream.range(0, genesisValidators(nodes))
                .mapToObj(node -> new Economy.InitialStake(idOf(operator(node)), GENESIS_STAKE, COMMISSION))
                .toList();
        genesis.economy(Economy.of("TALLY", balances).withFees(FEES).withStaking(TERMS, initialStakes))
                .timestamp(Instant.now().minus(TERMS.electionInterval()));
    }

    private List<AccountId> fundedAccounts(int nodes, int accounts) {
        return IntStream.range(DELEGATOR - nodes, accounts)
                .mapToObj(number -> idOf(key(number)))
                .toList();
    }

    private PrivateKey key(int number) {
        return LoadAccount.key(secret.toArray(), number);
    }

    public PrivateKey operator(int node) {
        return key(DELEGATOR - 1 - node);
    }

    public PrivateKey delegator() {
        return key(DELEGATOR);
    }

    public static AccountId idOf(Signer key) {
        return AccountCodec.idOf(key.publicKey());
    }

    /** Builds the call that registers a node as a candidate. */
    public Register registration(LocalCluster cluster, int node) {
        Identity identity = cluster.identity(node);
        return Register.sign(
                GenesisCodec.chainId(cluster.genesis()),
                idOf(operator(node)),
                cluster.name(node),
                identity.validatorKey().orElseThrow(),
                identity.nodeKey(),
                COMMISSION / 2,
                NEWCOMER_STAKE);
    }
}
