package org.tallystick.examples.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.tallystick.examples.market.MarketModel.AUCTION;
import static org.tallystick.examples.market.MarketModel.ESCROW;
import static org.tallystick.examples.market.MarketModel.ITEMS;
import static org.tallystick.examples.market.MarketModel.OUT_OF_RESOURCES;
import static org.tallystick.examples.market.MarketModel.TOKEN;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.examples.market.HostileContract.Handling;
import org.tallystick.examples.market.HostileContract.Op;
import org.tallystick.examples.market.HostileContract.Settings;
import org.tallystick.examples.market.HostileContract.Step;
import org.tallystick.examples.market.MarketModel.Case;
import org.tallystick.examples.market.MarketModel.Deal;
import org.tallystick.examples.market.MarketModel.Pause;
import org.tallystick.examples.market.MarketModel.Payment;
import org.tallystick.examples.market.MarketModel.Refusal;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.testkit.ContractTestHarness;

/** One seeded run of users and hostile contracts on a ledger, which is compared with the model after every transaction. */
final class HostileMarket {
    private static final int TRANSACTIONS = 400;
    private static final String SUCCESS = "success";
    private static final List<Pause> PAUSES = List.of(
            new Pause(TOKEN, ""),
            new Pause(TOKEN, "Transfer"),
            new Pause(TOKEN, "TransferFrom"),
            new Pause(ITEMS, ""),
            new Pause(ITEMS, "Transfer"),
            new Pause(ESCROW, ""),
            new Pause(ESCROW, "Deliver"),
            new Pause(AUCTION, ""),
            new Pause(AUCTION, "Bid"),
            new Pause(HostileContract.idOf(0), ""));

    /** How often the ledger has repelled each attack, and completed each kind of settlement. */
    final Map<Case, Integer> cases = new EnumMap<>(Case.class);

    /** For each transaction: the resource units, the state root and the encoded receipt. */
    final List<String> transcript = new ArrayList<>();

    private final List<Contract<?>> contracts = Stream.<Contract<?>>concat(
                    Stream.of(new ItemRegistry(), new Escrow(), new Auction()),
                    IntStream.range(0, HostileContract.COUNT).mapToObj(i -> accomplice(i, 1)))
            .toList();
    private final ContractTestHarness harness = new ContractTestHarness(contracts.toArray(Contract<?>[]::new));
    private final List<AccountId> users =
            Stream.of("alice", "bob", "carol").map(harness::account).toList();
    private final List<AccountId> traders =
            Stream.concat(users.stream(), RandomSteps.HOSTILE.stream().limit(3)).toList();
    private final Hash asset = TokenContract.assetId(users.get(0), "EUR");
    private final long seed;
    private final Random random; // its algorithm is the same on every JDK
    private MarketModel model = new MarketModel();

    private HostileMarket(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    /** Plays a run; throws an {@link AssertionError} at the first transaction that violates a property. */
    static HostileMarket play(long seed) throws ContractRevert {
        HostileMarket market = new HostileMarket(seed);
        market.endowTraders();
        for (int i = 0; i < TRANSACTIONS; i++) {
            if (i == TRANSACTIONS / 2) {
                market.harness.upgrade(accomplice(0, 2));
            }
            market.disturb();
            market.sendRandomSteps();
        }
        market.settleAll();
        return market;
    }

    private static HostileContract accomplice(int index, int version) {
        Settings settings = new Settings(index, version);
        return index == 0 ? new HostileContract.First(settings) : new HostileContract(settings);
    }

    private void endowTraders() throws ContractRevert {
        AccountId issuer = users.get(0);
        for (AccountId trader :
                Stream.concat(traders.stream(), traders.stream()).toList()) {
            harness.call(issuer, new TokenContract.Issue("EUR", trader, Amount.of(100)));
            long item = harness.call(issuer, new ItemRegistry.Mint("painting"));
            harness.call(issuer, new ItemRegistry.Transfer(item, issuer, trader));
            model.balances.merge(trader, 100L, Long::sum);
            model.supply += 100;
            model.owners.put(item, trader);
        }
    }

    private void disturb() throws ContractRevert {
        int choice = random.nextInt(50);
        if (choice == 0) {
            harness.advance(Duration.ofSeconds(random.nextInt(30)));
        } else if (choice <= 2) {
            Pause pause = PAUSES.get(random.nextInt(PAUSES.size()));
            Instant until = harness.now().plusSeconds(3 + random.nextInt(12));
            harness.decide(new AccessContract.Stop(
                    new AccessContract.Veto(pause.contract().name(), ""),
                    new AccessContract.Halt(pause.call(), "audit", until)));
            model.pauses.put(pause, until);
        }
    }

    private void sendRandomSteps() throws ContractRevert {
        RandomSteps next = new RandomSteps(random, model, users, traders, asset, harness.now());
        send(next.signer, next.steps);
    }

    /** No attack can lock up tokens or items: after the deadlines, anybody can end every trade and auction. */
    private void settleAll() throws ContractRevert {
        harness.advance(Duration.ofHours(1));
        AccountId user = users.get(0);
        for (Op op : List.of(Op.REFUND, Op.CLOSE)) {
            for (long number : (op == Op.REFUND ? model.trades : model.lots).keySet()) {
                send(
                        user,
                        List.of(new Step(
                                op, Handling.PROPAGATE, number, user, user, asset, Amount.ZERO, harness.now())));
            }
        }
        assertThat(balanceOf(ESCROW.account()) + balanceOf(AUCTION.account())).isZero();
        assertThat(model.owners).doesNotContainValue(AUCTION.account());
    }

    private void send(AccountId signer, List<Step> steps) throws ContractRevert {
        MarketModel next = model.copy();
        String expected = SUCCESS;
        try {
            next.execute(signer, steps, harness.now());
        } catch (Refusal refusal) {
            expected = refusal.getMessage();
        }
        Object stateBefore = contractState();
        long height = harness.nextHeight();
        Throwable thrown = catchThrowable(() -> harness.call(signer, transaction(steps)));
        try {
            if (harness.nextHeight() == height) {
                throw new AssertionError("the transaction has no receipt", thrown);
            }
            String outcome = outcome();
            boolean mayRunOut = steps.stream().anyMatch(step -> step.op() == Op.WASTE || step.op() == Op.RECURSE);
            assertThat(outcome).as("outcome").isIn(expected, mayRunOut ? OUT_OF_RESOURCES : expected);
            if (outcome.equals(expected)) {
                (thrown == null ? next.settlements : next.attacks).forEach(seen -> cases.merge(seen, 1, Integer::sum));
            }
            if (outcome.equals(SUCCESS)) {
                model = next;
                assertLedgerMatchesModel();
            } else {
                assertThat(contractState()).as("state after " + outcome).isEqualTo(stateBefore);
            }
        } catch (AssertionError e) {
            throw new AssertionError(
                    "-Dseed=" + seed + ", transaction " + transcript.size() + " by " + signer + ": " + steps, e);
        }
        transcript.add(harness.receipt().resourcesUsed() + " " + harness.stateRoot() + " "
                + ReceiptCodec.encode(harness.receipt()).toHex());
    }

    private static Call<?> transaction(List<Step> steps) {
        List<Call<?>> calls = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).op() == Op.FORWARD) {
                calls.add(Script.of(steps.get(i).number(), steps.subList(i + 1, steps.size())));
                break;
            }
            calls.add(steps.get(i).call());
        }
        return calls.size() == 1 ? calls.get(0) : new CallBatch(calls);
    }

    private String outcome() {
        Outcome outcome = harness.receipt().outcome();
        if (outcome instanceof Outcome.Reverted reverted) {
            return reverted.code();
        }
        return outcome instanceof Outcome.Failed failed ? failed.cause().name() : SUCCESS;
    }

    private List<?> contractState() {
        Stream<ContractId> ids =
                Stream.concat(Stream.of(TOKEN), contracts.stream().map(Contract::id));
        return ids.map(harness::state).toList();
    }

    private void assertLedgerMatchesModel() throws ContractRevert {
        long total = 0;
        for (AccountId account : Stream.concat(
                        users.stream(),
                        contracts.stream().map(contract -> contract.id().account()))
                .toList()) {
            long balance = balanceOf(account);
            assertThat(balance).as("balance of %s", account).isEqualTo(model.balances.getOrDefault(account, 0L));
            total += balance;
        }
        Amount supply =
                harness.query(new TokenContract.AssetOf(asset)).orElseThrow().supply();
        assertThat(total).as("sum of balances").isEqualTo(supply.units()).isEqualTo(model.supply);
        assertThat(balanceOf(ESCROW.account())).as("escrow").isEqualTo(owed(model.trades));
        assertThat(balanceOf(AUCTION.account())).as("auction").isEqualTo(owed(model.lots));
        for (long item : model.owners.keySet()) {
            assertThat(harness.query(new ItemRegistry.ItemOf(item)).owner())
                    .as("owner of item %d", item)
                    .isEqualTo(model.owners.get(item));
        }
        assertThat(harness.events().stream()
                        .filter(TokenContract.Transferred.class::isInstance)
                        .map(TokenContract.Transferred.class::cast)
                        .map(event -> new Payment(
                                event.from(), event.to(), event.amount().units())))
                .as("the token's events")
                .isEqualTo(model.payments);
    }

    private long balanceOf(AccountId account) throws ContractRevert {
        return harness.query(new TokenContract.BalanceOf(asset, account)).units();
    }

    private static long owed(Map<Long, Deal> deals) {
        return deals.values().stream().mapToLong(Deal::paid).sum();
    }
}
