package org.tallystick.benchmarks.cluster.workload;

import java.util.BitSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Amalgamate;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Balance;
import org.tallystick.benchmarks.cluster.workload.Smallbank.DepositChecking;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Funds;
import org.tallystick.benchmarks.cluster.workload.Smallbank.FundsOf;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Open;
import org.tallystick.benchmarks.cluster.workload.Smallbank.SendPayment;
import org.tallystick.benchmarks.cluster.workload.Smallbank.TransactSavings;
import org.tallystick.benchmarks.cluster.workload.Smallbank.WriteCheck;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;

/** The reference model of {@link Smallbank}. Assumes positive amounts and existing customers. */
final class SmallbankModel implements Workload.Model {
    private static final long MIN_OPENING_CENTS = 1_000_000;
    private static final long MAX_OPENING_CENTS = 5_000_000;

    private final BitSet opened = new BitSet();
    private final long[] savings;
    private final long[] checking;
    private long money;

    SmallbankModel(int customers) {
        savings = new long[customers];
        checking = new long[customers];
    }

    @Override
    public int scanSize() {
        return savings.length;
    }

    @Override
    public Query<?> scanQuery(int index) {
        return new FundsOf(index);
    }

    @Override
    public void restore(int index, Object response) {
        ((Optional<?>) response).ifPresent(funds -> open(index, (Funds) funds));
    }

    @Override
    public Iterator<Call<?>> missing() {
        return Batches.missing(
                opened,
                savings.length,
                Smallbank.MAX_OPENED,
                (first, end) -> new Open(
                        first,
                        IntStream.range(first, end)
                                .mapToObj(SmallbankModel::openingFunds)
                                .toList()));
    }

    private static Funds openingFunds(int customer) {
        SplittableRandom random = new SplittableRandom(customer);
        return new Funds(
                random.nextLong(MIN_OPENING_CENTS, MAX_OPENING_CENTS),
                random.nextLong(MIN_OPENING_CENTS, MAX_OPENING_CENTS));
    }

    @Override
    public boolean execute(AccountId sender, Call<?> call) {
        if (call instanceof Open open) {
            for (int i = 0; i < open.funds().size(); i++) {
                open(open.first() + i, open.funds().get(i));
            }
        } else if (call instanceof DepositChecking deposit) {
            checking[deposit.customer()] += deposit.amount();
            money += deposit.amount();
        } else if (call instanceof TransactSavings saving) {
            savings[saving.customer()] += saving.amount();
            money += saving.amount();
        } else if (call instanceof Amalgamate amalgamate) {
            checking[amalgamate.to()] += total(amalgamate.from());
            savings[amalgamate.from()] = 0;
            checking[amalgamate.from()] = 0;
        } else if (call instanceof WriteCheck check) {
            long charged = check.amount() + (total(check.customer()) < check.amount() ? Smallbank.PENALTY : 0);
            checking[check.customer()] -= charged;
            money -= charged;
        } else {
            return pay((SendPayment) call);
        }
        return true;
    }

    private void open(int customer, Funds funds) {
        if (!opened.get(customer)) {
            opened.set(customer);
            savings[customer] = funds.savings();
            checking[customer] = funds.checking();
            money += total(customer);
        }
    }

    private boolean pay(SendPayment payment) {
        if (checking[payment.from()] < payment.amount()) {
            return false;
        }
        checking[payment.from()] -= payment.amount();
        checking[payment.to()] += payment.amount();
        return true;
    }

    private long total(int customer) {
        return savings[customer] + checking[customer];
    }

    @Override
    public Object expectedResult(Query<?> query) {
        if (query instanceof Balance balance) {
            return opened.get(balance.customer()) ? Optional.of(total(balance.customer())) : Optional.empty();
        }
        int customer = ((FundsOf) query).customer();
        return opened.get(customer) ? Optional.of(new Funds(savings[customer], checking[customer])) : Optional.empty();
    }

    @Override
    public long money() {
        return money;
    }

    @Override
    public long moneyIn(Object response) {
        return ((Optional<?>) response)
                .map(Funds.class::cast)
                .map(funds -> funds.savings() + funds.checking())
                .orElse(0L);
    }
}
