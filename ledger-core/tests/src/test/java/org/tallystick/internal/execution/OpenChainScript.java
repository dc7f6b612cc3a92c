package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.execution.ChainRecorder.SUCCEEDED;
import static org.tallystick.internal.execution.ChainRecorder.account;
import static org.tallystick.internal.execution.ChainRecorder.key;
import static org.tallystick.internal.execution.ChainScripts.CLERK;
import static org.tallystick.internal.execution.ChainScripts.GOVERNOR;
import static org.tallystick.internal.execution.ChainScripts.NODE_KEY;
import static org.tallystick.internal.execution.ChainScripts.OFFICER;
import static org.tallystick.internal.execution.ChainScripts.OUTSIDER;
import static org.tallystick.internal.execution.ChainScripts.VOTING_KEY;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.staking.StakingRecords;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.execution.ProbeContract.Burn;
import org.tallystick.internal.execution.ProbeContract.Fail;
import org.tallystick.internal.execution.ProbeContract.Mode;
import org.tallystick.internal.execution.ProbeContract.Put;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Transaction;

/** The script of the recorded chain with fees and staking. */
final class OpenChainScript {
    /** The number of the first founder's account; the others follow, and then that of a new candidate. */
    private static final int OPERATOR = 100;

    private static final int FOUNDERS = ChainScripts.ORGANISATIONS.size();
    private static final Duration DELAY = Duration.ofMinutes(10);
    private static final Amount STAKE = Amount.of(1_000_000);
    private static final Fee OFFER = Fee.upTo(Amount.of(1_000_000_000));
    private static final StakingTerms TERMS = new StakingTerms(
            5, Amount.of(1_000), Duration.ofHours(1), Duration.ofMinutes(1), Duration.ofSeconds(10), 3, 10);

    private final ChainRecorder chain;
    private final Hash asset;

    private OpenChainScript() {
        Map<AccountId, Amount> balances = new HashMap<>();
        Stream.of(GOVERNOR, CLERK, OPERATOR, OPERATOR + FOUNDERS)
                .forEach(number -> balances.put(account(number), Amount.of(1_000_000_000_000L)));
        List<Economy.InitialStake> founders = IntStream.range(0, FOUNDERS)
                .mapToObj(i -> new Economy.InitialStake(account(OPERATOR + i), STAKE, 10))
                .toList();
        Economy economy = Economy.of("COIN", balances).withStaking(TERMS, founders);
        asset = FeesContract.asset(economy);
        chain = new ChainRecorder(ChainScripts.genesis("open")
                .governance(ChainScripts.oneGovernor(DELAY))
                .economy(economy)
                .contract(AccessContract.ID, 1)
                .build());
    }

    static ChainRecorder record() {
        OpenChainScript script = new OpenChainScript();
        script.paidCalls();
        script.unpaidCalls();
        script.sponsors();
        script.risingPrice();
        script.reservedCalls();
        script.exhaustedAllowance();
        script.staking();
        script.repeatedCall();
        return script.chain;
    }

    private Transaction.Builder offer(int sender, Call<?> call) {
        return chain.body(sender, call).fee(OFFER);
    }

    private void pay(int sender, Call<?> call, String expected) {
        chain.send(offer(sender, call), expected, sender);
    }

    private Call<?> transfer(int to, long amount) {
        return new TokenContract.Transfer(asset, account(to), Amount.of(amount), Bytes.EMPTY);
    }

    private void repeatedCall() {
        for (String expected : List.of(SUCCEEDED + ".*fee", "repeated.*fee")) {
            chain.send(chain.body(CLERK, new Put(88, 1)).fee(OFFER).idempotencyKey("a"), expected, CLERK);
        }
    }

    private void paidCalls() {
        chain.block(() -> {
            pay(CLERK, new Put(1, 100), SUCCEEDED + ".*fee");
            chain.send(
                    chain.body(CLERK, new Put(2, 1)).fee(new Fee(OFFER.max(), 3, Optional.empty())), SUCCEEDED, CLERK);
            pay(CLERK, new Fail(Mode.REVERT), "reverted.*fee");
            pay(CLERK, new Fail(Mode.EXCEPTION), "failed EXCEPTION.*fee");
            chain.send(offer(CLERK, new Burn(2_000)).resourceLimit(1_000), "failed OUT_OF_RESOURCES.*fee", CLERK);
            pay(CLERK, chain.batch(new Put(3, 1), transfer(OFFICER, 50_000)), SUCCEEDED);
            pay(CLERK, new ProbeContract.Escalate(ProbeContract.Operation.MOVE_TOKENS), "failed EXCEPTION");
            pay(CLERK, new Fail(Mode.ERROR), "invalid ContractError");
        });
        chain.block(() -> {});
    }

    private void unpaidCalls() {
        chain.block(() -> {
            chain.call(CLERK, new Burn(1), "invalid Unpaid.*offers none");
            chain.send(
                    chain.body(CLERK, new Burn(1)).fee(Fee.upTo(Amount.of(10))), "FEE_TOO_LOW.*invalid Unpaid", CLERK);
            pay(OUTSIDER, new Burn(1), "INSUFFICIENT_FUNDS.*invalid Unpaid");
            // The maximum fee is reserved first, so the call cannot spend it.
            chain.send(offer(OFFICER, transfer(CLERK, 45_000)).resourceLimit(10_000), "reverted.*fee", OFFICER);
        });
    }

    private void sponsors() {
        Fee sponsored = new Fee(OFFER.max(), 0, Optional.of(account(CLERK)));
        for (Call<?> call : List.of(new Put(4, 1), new Fail(Mode.REVERT))) {
            SignedTransaction signed = TransactionCodec.sign(
                    chain.body(OUTSIDER, call).fee(sponsored).build(), List.of(key(OUTSIDER)));
            chain.block(() -> {
                chain.send(TransactionCodec.sponsor(signed, List.of(key(OFFICER))), "invalid WrongSigners");
                chain.send(TransactionCodec.sponsor(signed, List.of(key(CLERK))), "receipt.*fee");
            });
        }
    }

    private void decide(Call<?>... calls) {
        Hash id = chain.send(chain.body(GOVERNOR, chain.proposal(calls)), "payer GOVERNANCE.*" + SUCCEEDED, GOVERNOR);
        chain.advance(DELAY);
        pay(CLERK, new GovernanceContract.Execute(account(GOVERNOR), id), "payer CALLS.*" + SUCCEEDED);
    }

    private void risingPrice() {
        decide(new FeesContract.SetFeeTerms(new Economy.FeeTerms(2, 100, 5, 100_000, 10_000)));
        pay(CLERK, new Burn(3_000_000), SUCCEEDED);
        chain.send(
                chain.body(CLERK, new Burn(1)).resourceLimit(10_000).fee(Fee.upTo(Amount.of(30_000))),
                "invalid Unpaid",
                CLERK);
        pay(CLERK, new Burn(1), SUCCEEDED);
    }

    private void reservedCalls() {
        decide(
                ChainScripts.grant(AccessContract.STOPPER, account(OFFICER), "assen"),
                ChainScripts.grant(AccessContract.STOPPER, account(CLERK), "breda"));
        chain.call(CLERK, ChainScripts.pause("breda", chain.now()), "payer STOP 'breda'.*" + SUCCEEDED);
        AccessContract.Stop pause = ChainScripts.pause("assen", chain.now());
        chain.block(() -> {
            chain.call(OUTSIDER, pause, "invalid Unpaid");
            chain.call(OFFICER, ChainScripts.pause("assen/desk", chain.now()), "invalid Unpaid");
            chain.send(
                    chain.body(OFFICER, pause).call(AccessContract.ID, Bytes.utf8("Stop\0")),
                    "invalid Unpaid",
                    OFFICER);
            chain.call(OFFICER, pause, "payer STOP.*" + SUCCEEDED);
            pay(CLERK, new Burn(1), "reverted.*fee");
            chain.call(OFFICER, new AccessContract.Resume(pause.veto()), "payer STOP.*" + SUCCEEDED);
            chain.call(
                    VOTING_KEY, new RegistryContract.Announce(Release.protocol(2, 0), true), "payer NODES.*reverted");
            chain.call(VOTING_KEY, new StakingRecords.CloseRound(77), "payer NODES.*reverted");
            chain.call(OUTSIDER, new StakingRecords.CloseRound(77), "invalid Unpaid");
            pay(GOVERNOR, new GovernanceContract.Withdraw(), "payer GOVERNANCE.*fee");
        });
    }

    /** Each transaction's size counts towards the allowance, as do its resource units. */
    private void exhaustedAllowance() {
        decide(new Change.SetDelay(DELAY.toMillis() + 1));
        chain.finishEpoch();
        long rounds = FeesContract.AllowanceUse.UNITS_PER_DAY / 3_900_000 + 1;
        for (int i = 0; i < rounds; i++) {
            Hash id = chain.send(chain.body(GOVERNOR, chain.proposal(new Burn(3_900_000))), SUCCEEDED, GOVERNOR);
            chain.advance(DELAY);
            chain.call(GOVERNOR, new GovernanceContract.Execute(account(GOVERNOR), id));
        }
        chain.call(GOVERNOR, chain.proposal(new Burn(1)), "invalid Unpaid.*allowance");
    }

    private void staking() {
        int candidate = OPERATOR + FOUNDERS;
        pay(CLERK, new StakingRecords.Bond(account(OPERATOR), STAKE), SUCCEEDED);
        pay(
                candidate,
                StakingRecords.Register.sign(
                        chain.chainId(),
                        account(candidate),
                        "gouda",
                        key(VOTING_KEY + FOUNDERS),
                        key(NODE_KEY + FOUNDERS),
                        5,
                        STAKE),
                SUCCEEDED);
        chain.call(
                VOTING_KEY + FOUNDERS,
                new StakingRecords.AnnounceReady(key(VOTING_KEY + FOUNDERS).publicKey(), 1),
                "invalid Unpaid");
        round();
        round();
        assertThat(chain.config().validators().size()).isEqualTo(FOUNDERS + 1);
        pay(OPERATOR, new StakingRecords.Claim(account(OPERATOR)), SUCCEEDED);
        pay(CLERK, new StakingRecords.Unbond(account(OPERATOR), Amount.of(500_000)), SUCCEEDED);
    }

    /** Opens a round, in which each candidate announces and proposes, and closes it. */
    private void round() {
        chain.advance(TERMS.electionInterval());
        takeStep();
        chain.block(() -> {
            for (int voter = VOTING_KEY; voter <= VOTING_KEY + FOUNDERS; voter++) {
                var announcement = new StakingContract()
                        .announcement(
                                stakingState(),
                                chain.config().validators(),
                                key(voter).publicKey());
                if (announcement.isPresent()) {
                    chain.call(voter, announcement.get(), "payer NODES.*" + SUCCEEDED);
                }
            }
        });
        for (int i = 0; i <= FOUNDERS; i++) {
            chain.block(() -> {});
        }
        chain.advance(TERMS.round());
        while (takeStep() instanceof StakingRecords.ExtendRound) {
            chain.block(() -> {});
        }
        chain.finishEpoch();
    }

    private Call<?> takeStep() {
        BlockState head = chain.head();
        Amount collected = TokenBalances.of(head).get(head, FeesContract.ACCOUNT);
        Call<?> step = new StakingContract()
                .roundStep(stakingState(), chain.config().validators(), collected, head.height() + 1, chain.now())
                .orElseThrow();
        chain.call(VOTING_KEY, step, "payer NODES.*" + SUCCEEDED);
        return step;
    }

    private StateReader stakingState() {
        return chain.head().of(StakingContract.ID);
    }
}
