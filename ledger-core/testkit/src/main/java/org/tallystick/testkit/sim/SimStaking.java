package org.tallystick.testkit.sim;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.StakingTerms;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.SimCrypto;

/**
 * Creates simulated proof-of-stake clusters, and their operators' calls. The shape's validators are the genesis validators, and
 * every observer can register. Their nodes run rounds and report evidence automatically.
 */
public final class SimStaking {
    /** Two-second rounds, at most one election every four seconds, five missed rounds, and ten minutes of unbonding. */
    public static final StakingTerms TERMS = new StakingTerms(
            7, Amount.of(1_000), Duration.ofMinutes(10), Duration.ofSeconds(4), Duration.ofSeconds(2), 5, 10);

    /** The number of funded {@link SimCrypto#account} accounts, starting at index 0. */
    public static final int CLIENTS = 16;

    /** The initial balance of each client, operator and governor. */
    public static final Amount BALANCE = Amount.of(1_000_000_000_000_000L);

    /** The commission of all operators, in percent. */
    public static final int COMMISSION = 10;

    private static final int FIRST_OPERATOR = 200_000;

    private SimStaking() {}

    /**
     * Creates a {@code bft} cluster with all machines down.
     *
     * @param stakes the stake of each validator in the shape
     */
    public static SimCluster cluster(
            SimCluster.Shape shape,
            SimCrypto crypto,
            SimNodes nodes,
            long seed,
            StakingTerms terms,
            List<Long> stakes) {
        Genesis genesis = SimGenesis.builder(shape, crypto, 0)
                .economy(economy(shape, crypto, terms, stakes))
                .build();
        return new SimCluster(shape, crypto, nodes, seed, genesis);
    }

    /** The balances, fees and initial stakes for the genesis of a staked cluster. */
    public static Economy economy(SimCluster.Shape shape, SimCrypto crypto, StakingTerms terms, List<Long> stakes) {
        Map<AccountId, Amount> balances = new HashMap<>();
        for (int i = 0; i < shape.validators() + shape.observers(); i++) {
            balances.put(operatorId(crypto, i), BALANCE);
            balances.put(SimClient.accountId(SimGovernors.signer(crypto, i)), BALANCE);
        }
        for (int i = 0; i < CLIENTS; i++) {
            balances.put(SimClient.accountId(crypto.account(i)), BALANCE);
        }
        List<Economy.InitialStake> initialStakes = IntStream.range(0, stakes.size())
                .mapToObj(i -> new Economy.InitialStake(operatorId(crypto, i), Amount.of(stakes.get(i)), COMMISSION))
                .toList();
        return Economy.of("STAKE", balances).withStaking(terms, initialStakes);
    }

    /** The key of the operator of a validator or observer. */
    public static Signer operator(SimCrypto crypto, int machine) {
        return crypto.account(FIRST_OPERATOR + machine);
    }

    /** The operator's account, which identifies the candidate in the contract. */
    public static AccountId operatorId(SimCrypto crypto, int machine) {
        return SimClient.accountId(operator(crypto, machine));
    }

    /** The operator's call that registers an observer as a candidate, named {@code v} plus its number. */
    public static Register register(SimCluster cluster, int machine, long stake) {
        SimCrypto crypto = cluster.crypto();
        Signer nodeKey = SimCrypto.nodeKey(machine);
        return Register.sign(
                GenesisCodec.chainId(cluster.genesis()),
                operatorId(crypto, machine),
                "v" + machine,
                crypto.validator(machine),
                crypto.verifier() instanceof MockVerifier ? MockSigner.of(nodeKey.publicKey()) : nodeKey,
                COMMISSION,
                Amount.of(stake));
    }
}
