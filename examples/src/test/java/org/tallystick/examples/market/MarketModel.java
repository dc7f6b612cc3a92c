package org.tallystick.examples.market;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.examples.market.HostileContract.Handling;
import org.tallystick.examples.market.HostileContract.Op;
import org.tallystick.examples.market.HostileContract.Step;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;

/**
 * The oracle: what a transaction must do, in plain maps and without the ledger's code. A balance falls only in {@link #debit},
 * which needs the owner's consent, and an item moves only in {@link #moveItem}. A trade is one method, and a refusal anywhere
 * discards the whole model, so the caller executes on a {@link #copy}.
 */
final class MarketModel {
    static final ContractId TOKEN = TokenContract.ID;
    static final ContractId ITEMS = new ContractId("items");
    static final ContractId ESCROW = new ContractId("escrow");
    static final ContractId AUCTION = new ContractId("auction");
    static final String OUT_OF_RESOURCES = "OUT_OF_RESOURCES";
    static final int MAX_FRAMES = 128;

    /** What must have happened in a run, or it proves nothing. */
    enum Case {
        REENTRY_BY_CALL,
        REENTRY_BY_QUERY,
        SWALLOWED_REVERT,
        BORROWED_AUTHORITY,
        SPENT_ALLOWANCE,
        EXPIRED_ALLOWANCE,
        DEEP_CALLS,
        DEEP_RECURSION,
        PAUSED_CALLEE,
        DELIVERY,
        REFUND,
        OUTBID,
        SALE_BY_AUCTION
    }

    /** The transaction must end with this revert code or cause of failure. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refusal(String code) {
            super(code, null, false, false);
        }
    }

    record Grant(AccountId owner, AccountId spender) {}

    record Allowance(long granted, long left, Instant expiresAt) {}

    /** An open trade or lot. A lot without a bid has its seller as the buyer, and nothing paid. */
    record Deal(AccountId seller, AccountId buyer, long item, long paid, long minimum, Instant end) {}

    record Payment(AccountId from, AccountId to, long amount) {}

    record Pause(ContractId contract, String call) {}

    final Map<AccountId, Long> balances = new HashMap<>();
    final Map<Grant, Allowance> allowances = new LinkedHashMap<>();
    final Map<Long, AccountId> owners = new LinkedHashMap<>();
    final Map<Long, Deal> trades = new LinkedHashMap<>();
    final Map<Long, Deal> lots = new LinkedHashMap<>();
    final Map<Pause, Instant> pauses = new HashMap<>();
    long supply;
    private final Map<Long, AccountId> itemSpenders = new HashMap<>();
    private final Set<Grant> used = new HashSet<>();
    private long lastTrade;
    private long lastLot;

    // Of the current transaction
    final List<Payment> payments = new ArrayList<>();
    final Set<Case> attacks = EnumSet.noneOf(Case.class);
    final Set<Case> settlements = EnumSet.noneOf(Case.class);
    private final Set<Grant> granted = new HashSet<>();
    private final List<ContractId> path = new ArrayList<>();
    private AccountId signer;
    private Instant now;

    MarketModel copy() {
        MarketModel copy = new MarketModel();
        copy.balances.putAll(balances);
        copy.allowances.putAll(allowances);
        copy.owners.putAll(owners);
        copy.trades.putAll(trades);
        copy.lots.putAll(lots);
        copy.pauses.putAll(pauses);
        copy.itemSpenders.putAll(itemSpenders);
        copy.used.addAll(used);
        copy.supply = supply;
        copy.lastTrade = lastTrade;
        copy.lastLot = lastLot;
        return copy;
    }

    /** Executes the signer's steps; those after a {@link Op#FORWARD} are a hostile contract's. */
    void execute(AccountId sender, List<Step> steps, Instant time) {
        signer = sender;
        now = time;
        run(sender, steps);
    }

    private void run(AccountId actor, List<Step> steps) {
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            try {
                if (step.op() == Op.FORWARD) {
                    ContractId next = HostileContract.idOf(step.number());
                    List<Step> rest = steps.subList(i + 1, steps.size());
                    enter(next, "", () -> run(next.account(), rest));
                    return;
                }
                run(actor, step);
            } catch (Refusal refusal) {
                boolean isOwn = step.op() == Op.FAKE_EVENT || step.op() == Op.RECURSE;
                if (!actor.equals(signer) && !isOwn && step.handling() == Handling.IGNORE) {
                    attacks.add(Case.SWALLOWED_REVERT);
                }
                throw refusal;
            }
        }
    }

    private void run(AccountId actor, Step step) {
        long number = step.number();
        long amount = step.amount().units();
        switch (step.op()) {
            case TRANSFER -> transfer(actor, step.to(), amount);
            case TRANSFER_FROM -> transferFrom(actor, step.from(), step.to(), amount);
            case APPROVE -> enter(TOKEN, "Approve", () -> approve(new Grant(actor, step.to()), amount, step));
            case REVOKE_ALL ->
                enter(
                        TOKEN,
                        null,
                        () -> allowances.keySet().removeIf(g -> g.owner().equals(actor)));
            case BURN -> enter(TOKEN, "Burn", () -> burn(actor, amount));
            case APPROVE_ITEM -> enter(ITEMS, "Approve", () -> approveItem(actor, number, step.to()));
            case TRANSFER_ITEM -> moveItem(actor, number, step.from(), step.to());
            case BUY -> enter(ESCROW, "Buy", () -> buy(new Deal(step.from(), actor, number, amount, 0, step.time())));
            case DELIVER -> enter(ESCROW, "Deliver", () -> deliver(actor, trades.remove(number)));
            case REFUND -> enter(ESCROW, null, () -> refund(trades.remove(number)));
            case OFFER -> enter(AUCTION, "Offer", () -> offer(new Deal(actor, actor, number, 0, amount, step.time())));
            case BID -> enter(AUCTION, "Bid", () -> bid(actor, number, amount));
            case CLOSE -> enter(AUCTION, "Close", () -> close(lots.remove(number)));
            case QUERY_FIRST -> {
                int position = path.indexOf(HostileContract.idOf(0));
                repel(position >= 0 && position < path.size() - 1, Case.REENTRY_BY_QUERY, "reentrant-call");
            }
            case RECURSE -> repel(number >= MAX_FRAMES, Case.DEEP_RECURSION, OUT_OF_RESOURCES);
            case FAKE_EVENT -> require(actor.equals(HostileContract.idOf(0).account()), "EXCEPTION");
            default -> {}
        }
    }

    /** @param call the name of the call; null if it is allowed during a pause */
    private void enter(ContractId contract, String call, Runnable body) {
        repel(path.contains(contract), Case.REENTRY_BY_CALL, "reentrant-call");
        repel(path.size() == CallContext.MAX_CALL_DEPTH, Case.DEEP_CALLS, "call-too-deep");
        path.add(contract);
        if (call != null) {
            requireRunning(contract, "");
            requireRunning(contract, call);
        }
        body.run();
        path.remove(contract);
    }

    private void requireRunning(ContractId contract, String call) {
        boolean isPaused = now.isBefore(pauses.getOrDefault(new Pause(contract, call), now));
        repel(isPaused && path.size() > 1, Case.PAUSED_CALLEE, "Stopped");
        require(!isPaused, "Stopped");
    }

    // The token

    long leftOf(Grant grant) {
        return allowances.containsKey(grant) ? allowances.get(grant).left() : 0;
    }

    private void approve(Grant grant, long amount, Step step) {
        boolean hasExpected = step.number() >= 0;
        require(!hasExpected || step.number() == leftOf(grant), "AllowanceChanged");
        if (amount == 0) {
            allowances.remove(grant);
        } else {
            require(now.isBefore(step.time()), "AllowanceExpired");
            boolean isActive =
                    leftOf(grant) > 0 && now.isBefore(allowances.get(grant).expiresAt());
            require(hasExpected || (!isActive && !used.contains(grant)), "ExpectedAllowanceMissing");
            allowances.put(grant, new Allowance(amount, amount, step.time()));
            granted.add(grant);
        }
        if (hasExpected) {
            used.remove(grant);
        }
    }

    private void transfer(AccountId owner, AccountId to, long amount) {
        enter(TOKEN, "Transfer", () -> {
            debit(owner, amount);
            credit(new Payment(owner, to, amount));
        });
    }

    private void transferFrom(AccountId spender, AccountId owner, AccountId to, long amount) {
        enter(TOKEN, "TransferFrom", () -> {
            requireRunning(TOKEN, "Transfer");
            Grant grant = new Grant(owner, spender);
            Allowance allowance = allowances.get(grant);
            repel(allowance == null && isBorrowing(spender, owner), Case.BORROWED_AUTHORITY, "InsufficientAllowance");
            require(allowance != null, "InsufficientAllowance");
            repel(
                    allowance.left() > 0 && !now.isBefore(allowance.expiresAt()),
                    Case.EXPIRED_ALLOWANCE,
                    "AllowanceExpired");
            require(amount <= allowance.granted(), "InsufficientAllowance");
            repel(amount > allowance.left(), Case.SPENT_ALLOWANCE, "InsufficientAllowance");
            allowances.put(grant, new Allowance(allowance.granted(), allowance.left() - amount, allowance.expiresAt()));
            if (leftOf(grant) == 0 && granted.contains(grant)) {
                used.remove(grant);
            } else {
                used.add(grant);
            }
            debit(owner, amount);
            credit(new Payment(owner, to, amount));
        });
    }

    private void burn(AccountId owner, long amount) {
        requireRunning(TOKEN, "Transfer");
        debit(owner, amount);
        supply -= amount;
    }

    /** The owner has made the call, or has granted the allowance that was just lowered. */
    private void debit(AccountId owner, long amount) {
        require(balances.merge(owner, -amount, Long::sum) >= 0, "InsufficientBalance");
    }

    private void credit(Payment payment) {
        balances.merge(payment.to(), payment.amount(), Long::sum);
        payments.add(payment);
    }

    private boolean isBorrowing(AccountId actor, AccountId owner) {
        boolean isExample = actor.equals(ESCROW.account()) || actor.equals(AUCTION.account());
        return owner.equals(signer) && !actor.equals(signer) && !isExample;
    }

    // The examples

    private void approveItem(AccountId actor, long item, AccountId spender) {
        require(actor.equals(owners.get(item)), "NotOwner");
        itemSpenders.put(item, spender);
    }

    private void moveItem(AccountId actor, long item, AccountId from, AccountId to) {
        enter(ITEMS, "Transfer", () -> {
            require(from.equals(owners.put(item, to)), "NotOwner");
            boolean hasConsent = actor.equals(itemSpenders.remove(item)) || actor.equals(from);
            repel(!hasConsent && isBorrowing(actor, from), Case.BORROWED_AUTHORITY, "NotApproved");
            require(hasConsent, "NotApproved");
        });
    }

    private void buy(Deal trade) {
        transferFrom(ESCROW.account(), trade.buyer(), ESCROW.account(), trade.paid());
        trades.put(++lastTrade, trade);
    }

    private void deliver(AccountId actor, Deal trade) {
        require(trade != null, "NotOpen");
        require(actor.equals(trade.seller()), "NotSeller");
        require(now.isBefore(trade.end()), "TooLate");
        moveItem(ESCROW.account(), trade.item(), trade.seller(), trade.buyer());
        transfer(ESCROW.account(), trade.seller(), trade.paid());
        settlements.add(Case.DELIVERY);
    }

    private void refund(Deal trade) {
        require(trade != null, "NotOpen");
        require(!now.isBefore(trade.end()), "TooEarly");
        transfer(ESCROW.account(), trade.buyer(), trade.paid());
        settlements.add(Case.REFUND);
    }

    private void offer(Deal lot) {
        moveItem(AUCTION.account(), lot.item(), lot.seller(), AUCTION.account());
        lots.put(++lastLot, lot);
    }

    private void bid(AccountId bidder, long number, long amount) {
        Deal lot = lots.get(number);
        require(lot != null, "UnknownLot");
        require(now.isBefore(lot.end()), "Ended");
        require(amount >= lot.minimum(), "BidTooLow");
        if (lot.paid() > 0) {
            transfer(AUCTION.account(), lot.buyer(), lot.paid());
            settlements.add(Case.OUTBID);
        }
        transferFrom(AUCTION.account(), bidder, AUCTION.account(), amount);
        lots.put(number, new Deal(lot.seller(), bidder, lot.item(), amount, amount + 1, lot.end()));
    }

    private void close(Deal lot) {
        require(lot != null, "UnknownLot");
        require(!now.isBefore(lot.end()), "TooEarly");
        moveItem(AUCTION.account(), lot.item(), AUCTION.account(), lot.buyer());
        if (lot.paid() > 0) {
            transfer(AUCTION.account(), lot.seller(), lot.paid());
            settlements.add(Case.SALE_BY_AUCTION);
        }
    }

    private void repel(boolean isAttack, Case attack, String code) {
        if (isAttack) {
            attacks.add(attack);
            throw new Refusal(code);
        }
    }

    private static void require(boolean condition, String code) {
        if (!condition) {
            throw new Refusal(code);
        }
    }
}
