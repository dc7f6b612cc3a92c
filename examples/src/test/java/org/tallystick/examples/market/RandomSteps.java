package org.tallystick.examples.market;

import static org.tallystick.examples.market.MarketModel.AUCTION;
import static org.tallystick.examples.market.MarketModel.ESCROW;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.tallystick.examples.market.HostileContract.Handling;
import org.tallystick.examples.market.HostileContract.Op;
import org.tallystick.examples.market.HostileContract.Step;
import org.tallystick.examples.market.MarketModel.Deal;
import org.tallystick.examples.market.MarketModel.Grant;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Generates one transaction: a plausible move in the market, which a hostile contract may make and combine with attacks. */
final class RandomSteps {
    static final List<AccountId> HOSTILE = IntStream.range(0, HostileContract.COUNT)
            .mapToObj(index -> HostileContract.idOf(index).account())
            .toList();

    /** About as many reads as a transaction can pay for, so that a few less run out in a later callee. */
    private static final int MAX_READS = 13_265;

    final List<Step> steps = new ArrayList<>();
    final AccountId signer;

    private final Random random;
    private final MarketModel model;
    private final List<AccountId> traders;
    private final Hash asset;
    private final Instant now;

    RandomSteps(
            Random random, MarketModel model, List<AccountId> users, List<AccountId> traders, Hash asset, Instant now) {
        this.random = random;
        this.model = model;
        this.traders = traders;
        this.asset = asset;
        this.now = now;
        AccountId actor = move();
        signer = users.contains(actor) ? actor : any(users);
        if (HOSTILE.contains(actor)) {
            attackAs(HOSTILE.indexOf(actor));
        } else if (oneIn(5)) { // the user is lured into a contract, which tries the user's move
            attackAs(random.nextInt(HostileContract.COUNT));
        }
    }

    /** Adds the steps of a move, and returns the account that is entitled to it. */
    private AccountId move() {
        AccountId trader = any(traders);
        AccountId other = any(traders);
        long item = any(model.owners.keySet());
        AccountId owner = model.owners.get(item);
        long amount = 1 + random.nextInt(20);
        switch (random.nextInt(15)) {
            case 0, 1 -> {
                usually(step(
                        Op.APPROVE,
                        expected(trader, ESCROW.account()),
                        trader,
                        ESCROW.account(),
                        amount + random.nextInt(10)));
                steps.add(step(Op.BUY, item, traders.contains(owner) ? owner : other, trader, amount));
            }
            case 2, 3, 4 -> {
                long number = anyNumber(model.trades);
                Deal trade = model.trades.get(number);
                if (trade != null && now.isBefore(trade.end()) != oneIn(8)) {
                    usually(step(Op.APPROVE_ITEM, trade.item(), trader, ESCROW.account(), amount));
                    steps.add(step(Op.DELIVER, number, trader, other, amount));
                    return oneIn(8) ? trader : trade.seller();
                }
                steps.add(step(oneIn(8) ? Op.DELIVER : Op.REFUND, number, trader, other, amount));
            }
            case 5 -> {
                usually(step(Op.APPROVE_ITEM, item, owner, AUCTION.account(), amount));
                steps.add(step(Op.OFFER, item, owner, other, amount));
                return owner;
            }
            case 6, 7, 8 -> {
                long number = anyNumber(model.lots);
                Deal lot = model.lots.get(number);
                if (lot != null && now.isBefore(lot.end()) != oneIn(8)) {
                    long bid = Math.max(1, lot.minimum() - 1 + random.nextInt(6));
                    usually(step(
                            Op.APPROVE,
                            expected(trader, AUCTION.account()),
                            trader,
                            AUCTION.account(),
                            bid + random.nextInt(10)));
                    steps.add(step(Op.BID, number, trader, other, bid));
                } else {
                    steps.add(step(Op.CLOSE, number, trader, other, amount));
                }
            }
            case 9 -> steps.add(step(Op.APPROVE, expected(trader, other), trader, other, oneIn(5) ? 0 : 10 + amount));
            case 10, 11, 12 -> {
                Grant grant = anyGrant();
                do {
                    steps.add(step(Op.TRANSFER_FROM, 0, grant.owner(), other, amount));
                } while (steps.size() < 3 && oneIn(2));
                return grant.spender();
            }
            case 13 -> {
                steps.add(step(Op.TRANSFER_ITEM, item, owner, other, amount));
                return oneIn(2) ? trader : owner;
            }
            default -> {
                Op op = any(List.of(Op.TRANSFER, Op.TRANSFER, Op.BURN, Op.REVOKE_ALL));
                steps.add(step(op, 0, trader, other, oneIn(5) ? 100 * amount : amount));
            }
        }
        return trader;
    }

    /** Hands the steps to a hostile contract through a chain of accomplices, and inserts attacks. */
    private void attackAs(int last) {
        AccountId thief = HOSTILE.get(last);
        List<Integer> chain = new ArrayList<>(IntStream.range(0, HostileContract.COUNT)
                .filter(index -> index != last)
                .boxed()
                .toList());
        Collections.shuffle(chain, random);
        chain.subList(oneIn(8) ? chain.size() : random.nextInt(3), chain.size()).clear();
        chain.add(last);
        while (steps.size() < 6 && oneIn(2)) {
            steps.add(random.nextInt(steps.size() + 1), attack(thief, any(chain)));
        }
        steps.addAll(
                0,
                chain.stream()
                        .map(index -> step(Op.FORWARD, index, signer, thief, 1))
                        .toList());
        if (oneIn(6)) { // in one batch with the call
            steps.add(0, step(Op.APPROVE, expected(signer, thief), signer, thief, 15));
        }
    }

    private Step attack(AccountId thief, int inProgress) {
        long amount = 1 + random.nextInt(15);
        return switch (random.nextInt(10)) {
            case 0 -> step(Op.FORWARD, oneIn(3) ? random.nextInt(HostileContract.COUNT) : inProgress, signer, thief, 1);
            case 1, 2 -> step(Op.QUERY_FIRST, 0, signer, thief, 1);
            case 3 -> step(Op.RECURSE, 80 + random.nextInt(80), signer, thief, 1);
            case 4 -> step(Op.WASTE, MAX_READS - random.nextInt(40), signer, thief, 1);
            case 5 -> step(Op.FAKE_EVENT, 0, thief, ESCROW.account(), amount);
            case 6 -> step(Op.TRANSFER_ITEM, any(model.owners.keySet()), signer, thief, 1);
            case 7 -> step(Op.TRANSFER, 0, signer, any(traders), amount);
            default -> step(Op.TRANSFER_FROM, 0, signer, thief, amount);
        };
    }

    private Step step(Op op, long number, AccountId from, AccountId to, long amount) {
        return new Step(
                op,
                any(List.of(Handling.values())),
                number,
                from,
                to,
                asset,
                Amount.of(amount),
                now.plusSeconds(random.nextInt(60)));
    }

    private void usually(Step step) {
        if (!oneIn(5)) {
            steps.add(step);
        }
    }

    /** Returns the number of an open deal, or sometimes of one that has probably ended. */
    private long anyNumber(Map<Long, Deal> deals) {
        return deals.isEmpty() || oneIn(10) ? 1 + random.nextInt(5) : any(deals.keySet());
    }

    /** Returns a trader's allowance that is active or has just expired, or else one that an example has never granted. */
    private Grant anyGrant() {
        List<Grant> recent = model.allowances.keySet().stream()
                .filter(grant -> traders.contains(grant.spender()))
                .filter(grant -> model.allowances.get(grant).expiresAt().isAfter(now.minusSeconds(10)))
                .toList();
        return recent.isEmpty() || oneIn(8)
                ? new Grant(any(List.of(ESCROW.account(), AUCTION.account())), any(traders))
                : any(recent);
    }

    /** Usually what is left of an allowance; sometimes none, or a stale amount. */
    private long expected(AccountId owner, AccountId spender) {
        long left = model.leftOf(new MarketModel.Grant(owner, spender));
        return oneIn(8) ? random.nextInt(3) - 1 : left;
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T any(Collection<T> values) {
        return List.copyOf(values).get(random.nextInt(values.size()));
    }
}
