package org.tallystick.benchmarks.cluster.workload;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.model.MaxItems;

/**
 * The Smallbank benchmark by Alomari, Cahill, Fekete and Röhm (ICDE 2008), plus H-Store's SendPayment procedure. Amounts are in
 * cents. As in the benchmark, any sender may act for any customer, so this contract is unsuitable for real money.
 */
public final class Smallbank extends RecordContract {
    /** The maximum number of customers created per call. */
    static final int MAX_OPENED = 250;

    /** The overdraft penalty. */
    static final long PENALTY = 100;

    /** The two balances of a customer; checking is negative after an overdraft. */
    public record Funds(long savings, long checking) {}

    /** Creates customers with consecutive numbers; existing customers are left unchanged. */
    public record Open(int first, @MaxItems(MAX_OPENED) List<Funds> funds) implements Call<Void> {}

    /** Credits a checking balance. */
    public record DepositChecking(int customer, long amount) implements Call<Void> {}

    /** Credits a savings balance, or debits it if the amount is negative. */
    public record TransactSavings(int customer, long amount) implements Call<Void> {}

    /** Moves all funds of a customer to the checking balance of another. */
    public record Amalgamate(int from, int to) implements Call<Void> {}

    /** Debits a checking balance, with a penalty if the amount exceeds the sum of both balances. */
    public record WriteCheck(int customer, long amount) implements Call<Void> {}

    /** Moves an amount from one checking balance to another. */
    public record SendPayment(int from, int to, long amount) implements Call<Void> {}

    /** The sum of a customer's balances; empty for an unknown customer. */
    public record Balance(int customer) implements Query<Optional<Long>> {}

    /** Both balances of a customer, for the final check. */
    public record FundsOf(int customer) implements Query<Optional<Funds>> {}

    /** No customer has this number. */
    public record UnknownCustomer(int customer) implements Reason {}

    /** The amount is negative. */
    public record NegativeAmount(long amount) implements Reason {}

    /** The balance would fall below zero. */
    public record InsufficientFunds(long balance) implements Reason {}

    private final StateMap<Integer, String> names = unorderedTable("accounts", Integer.class, String.class);
    private final StateMap<Integer, Long> savings = unorderedTable("savings", Integer.class, Long.class);
    private final StateMap<Integer, Long> checking = unorderedTable("checking", Integer.class, Long.class);

    /** Registers the call and query handlers. */
    public Smallbank() {
        super("smallbank", 1);
        voidCall(Open.class, this::open);
        voidCall(DepositChecking.class, this::depositChecking);
        voidCall(TransactSavings.class, this::transactSavings);
        voidCall(Amalgamate.class, this::amalgamate);
        voidCall(WriteCheck.class, this::writeCheck);
        voidCall(SendPayment.class, this::sendPayment);
        query(Balance.class, (query, state) -> funds(state, query.customer()).map(Smallbank::total));
        query(FundsOf.class, (query, state) -> funds(state, query.customer()));
    }

    private void open(Open call, CallContext context) {
        for (int i = 0; i < call.funds().size(); i++) {
            int customer = Math.addExact(call.first(), i);
            if (names.get(context, customer).isEmpty()) {
                names.put(context, customer, "customer " + customer);
                savings.put(context, customer, call.funds().get(i).savings());
                checking.put(context, customer, call.funds().get(i).checking());
            }
        }
    }

    private void depositChecking(DepositChecking call, CallContext context) throws ContractRevert {
        requireCustomer(context, call.customer());
        require(call.amount() >= 0, new NegativeAmount(call.amount()));
        addToChecking(context, call.customer(), call.amount());
    }

    private void transactSavings(TransactSavings call, CallContext context) throws ContractRevert {
        requireCustomer(context, call.customer());
        long before = savings.get(context, call.customer()).orElseThrow();
        long after = Math.addExact(before, call.amount());
        require(after >= 0, new InsufficientFunds(before));
        savings.put(context, call.customer(), after);
    }

    private void amalgamate(Amalgamate call, CallContext context) throws ContractRevert {
        long total = total(requireFunds(context, call.from()));
        requireCustomer(context, call.to());
        savings.put(context, call.from(), 0L);
        checking.put(context, call.from(), 0L);
        addToChecking(context, call.to(), total);
    }

    private void writeCheck(WriteCheck call, CallContext context) throws ContractRevert {
        Funds funds = requireFunds(context, call.customer());
        require(call.amount() >= 0, new NegativeAmount(call.amount()));
        long charged = total(funds) < call.amount() ? Math.addExact(call.amount(), PENALTY) : call.amount();
        checking.put(context, call.customer(), Math.subtractExact(funds.checking(), charged));
    }

    private void sendPayment(SendPayment call, CallContext context) throws ContractRevert {
        requireCustomer(context, call.from());
        requireCustomer(context, call.to());
        require(call.amount() >= 0, new NegativeAmount(call.amount()));
        long before = checking.get(context, call.from()).orElseThrow();
        require(before >= call.amount(), new InsufficientFunds(before));
        checking.put(context, call.from(), before - call.amount());
        addToChecking(context, call.to(), call.amount());
    }

    private void addToChecking(CallContext context, int customer, long amount) {
        checking.update(context, customer, 0L, balance -> Math.addExact(balance, amount));
    }

    private void requireCustomer(StateReader state, int customer) throws ContractRevert {
        require(names.get(state, customer).isPresent(), new UnknownCustomer(customer));
    }

    private Funds requireFunds(StateReader state, int customer) throws ContractRevert {
        Optional<Funds> funds = funds(state, customer);
        require(funds.isPresent(), new UnknownCustomer(customer));
        return funds.orElseThrow();
    }

    private Optional<Funds> funds(StateReader state, int customer) {
        return names.get(state, customer)
                .map(name -> new Funds(
                        savings.get(state, customer).orElseThrow(),
                        checking.get(state, customer).orElseThrow()));
    }

    private static long total(Funds funds) {
        return Math.addExact(funds.savings(), funds.checking());
    }
}
