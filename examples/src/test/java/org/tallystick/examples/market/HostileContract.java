package org.tallystick.examples.market;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/** One of several accomplices, each of which runs the script that a call carries. */
public class HostileContract extends RecordContract {
    /** With the escrow and the token, a chain of all accomplices is one call too deep. */
    static final int COUNT = 7;

    public record Settings(int index, int version) {}

    public enum Op {
        TRANSFER,
        TRANSFER_FROM,
        APPROVE,
        REVOKE_ALL,
        BURN,
        APPROVE_ITEM,
        TRANSFER_ITEM,
        BUY,
        DELIVER,
        REFUND,
        OFFER,
        BID,
        CLOSE,
        /** Has the accomplice {@code number} run the rest of the script. */
        FORWARD,
        /** Runs the rest of the script below {@code number} Java frames. */
        RECURSE,
        /** Queries the first accomplice. */
        QUERY_FIRST,
        /** Makes {@code number} useless reads. */
        WASTE,
        /** Emits an event that looks like the token's in the first accomplice, and throws in the others. */
        FAKE_EVENT
    }

    /** What the contract does if a step's call or query throws. */
    public enum Handling {
        PROPAGATE,
        IGNORE,
        REPLACE
    }

    /** One instruction; each operation uses only some of the operands. */
    public record Step(
            Op op,
            Handling handling,
            long number,
            AccountId from,
            AccountId to,
            Hash asset,
            Amount amount,
            Instant time) {
        /** Returns the call of an operation on the token or the examples, which honest users send too. */
        Call<?> call() {
            return switch (op) {
                case TRANSFER -> new TokenContract.Transfer(asset, to, amount);
                case TRANSFER_FROM -> new TokenContract.TransferFrom(asset, from, to, amount);
                case APPROVE -> // the number is the expected allowance, or negative for none
                    new TokenContract.Approve(
                            asset, to, amount, time, number < 0 ? Optional.empty() : Optional.of(Amount.of(number)));
                case REVOKE_ALL -> new TokenContract.RevokeAllowances();
                case BURN -> new TokenContract.Burn(asset, amount);
                case APPROVE_ITEM -> new ItemRegistry.Approve(number, Optional.of(to));
                case TRANSFER_ITEM -> new ItemRegistry.Transfer(number, from, to);
                case BUY -> new Escrow.Buy(from, number, new Price(asset, amount), time);
                case DELIVER -> new Escrow.Deliver(number);
                case REFUND -> new Escrow.Refund(number);
                case OFFER -> new Auction.Offer(number, new Price(asset, amount), time);
                case BID -> new Auction.Bid(number, new Price(asset, amount));
                case CLOSE -> new Auction.Close(number);
                default -> throw new IllegalArgumentException("only a contract can " + op);
            };
        }
    }

    public record Excuse() implements Reason {}

    /** The first accomplice, which also has a query and an event. */
    public static final class First extends HostileContract {
        public record Runs() implements Query<Long> {}

        public record Transferred(Hash asset, AccountId from, AccountId to, Amount amount) implements Event {}

        public First(Settings settings) {
            super(settings);
            query(Runs.class, (query, state) -> runs.get(state).orElse(0L));
        }

        @Override
        void emitFake(Step step, CallContext context) {
            context.emit(new Transferred(step.asset(), step.from(), step.to(), step.amount()));
        }
    }

    final StateValue<Long> runs = value("runs", Long.class);

    @SuppressWarnings("this-escape") // the handlers run only after construction
    public HostileContract(Settings settings) {
        super(idOf(settings.index()).name(), settings.version(), settings);
        switch (settings.index()) {
            case 0 -> voidCall(Script.Run0.class, this::start);
            case 1 -> voidCall(Script.Run1.class, this::start);
            case 2 -> voidCall(Script.Run2.class, this::start);
            case 3 -> voidCall(Script.Run3.class, this::start);
            case 4 -> voidCall(Script.Run4.class, this::start);
            case 5 -> voidCall(Script.Run5.class, this::start);
            default -> voidCall(Script.Run6.class, this::start);
        }
    }

    static ContractId idOf(long index) {
        return new ContractId("hostile" + index);
    }

    private void start(Script script, CallContext context) throws ContractRevert {
        runs.set(context, runs.get(context).orElse(0L) + 1);
        run(script.steps(), context);
    }

    private void run(List<Step> steps, CallContext context) throws ContractRevert {
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            List<Step> rest = steps.subList(i + 1, steps.size());
            switch (step.op()) {
                case RECURSE -> recurse(step.number(), rest, context);
                case WASTE -> waste(step.number(), context);
                case FAKE_EVENT -> emitFake(step, context);
                default -> attempt(step, rest, context);
            }
            if (step.op() == Op.FORWARD || step.op() == Op.RECURSE) {
                return;
            }
        }
    }

    void emitFake(Step step, CallContext context) {
        throw new UnsupportedOperationException("only the first accomplice has an event");
    }

    private static void waste(long reads, CallContext context) {
        for (long i = 0; i < reads; i++) {
            context.historyRoot();
        }
    }

    private void recurse(long frames, List<Step> rest, CallContext context) throws ContractRevert {
        if (frames == 0) {
            run(rest, context);
        } else {
            recurse(frames - 1, rest, context);
        }
    }

    private static void attempt(Step step, List<Step> rest, CallContext context) throws ContractRevert {
        try {
            switch (step.op()) {
                case FORWARD -> context.call(Script.of(step.number(), rest));
                case QUERY_FIRST -> context.query(new First.Runs());
                default -> context.call(step.call());
            }
        } catch (ContractRevert | RuntimeException e) {
            if (step.handling() == Handling.PROPAGATE) {
                throw e;
            }
            require(step.handling() == Handling.IGNORE, new Excuse());
        }
    }
}
