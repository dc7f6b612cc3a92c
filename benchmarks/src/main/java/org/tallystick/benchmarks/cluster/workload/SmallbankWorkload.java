package org.tallystick.benchmarks.cluster.workload;

import java.util.random.RandomGenerator;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Amalgamate;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Balance;
import org.tallystick.benchmarks.cluster.workload.Smallbank.DepositChecking;
import org.tallystick.benchmarks.cluster.workload.Smallbank.SendPayment;
import org.tallystick.benchmarks.cluster.workload.Smallbank.TransactSavings;
import org.tallystick.benchmarks.cluster.workload.Smallbank.WriteCheck;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;

/** Runs the {@link Smallbank} procedures with the weights and amounts of the H-Store client. Reads use Balance. */
final class SmallbankWorkload implements Workload {
    private static final int PAYMENT_WEIGHT = 25;

    /** The weight of each of the other writes. */
    private static final int OTHER_WEIGHT = 15;

    private static final int OTHER_WRITES = 4;

    private static final long PAYMENT_CENTS = 500;
    private static final long DEPOSIT_CENTS = 130;
    private static final long SAVING_CENTS = 2_020;
    private static final long CHECK_CENTS = 500;

    private final ContractCodec codec = new Smallbank().codec();
    private final int customers;
    private final Zipf popularity;

    SmallbankWorkload(int customers, double skew) {
        this.customers = customers;
        this.popularity = new Zipf(customers, skew);
    }

    @Override
    public ContractCodec codec() {
        return codec;
    }

    @Override
    public Call<?> firstWrite() {
        return new DepositChecking(0, DEPOSIT_CENTS);
    }

    @Override
    public Call<?> write(int sender, RandomGenerator random) {
        int customer = popularity.next(random);
        return switch (random.nextInt(OTHER_WRITES * OTHER_WEIGHT + PAYMENT_WEIGHT) / OTHER_WEIGHT) {
            case 0 -> new Amalgamate(customer, popularity.nextExcept(customer, random));
            case 1 -> new DepositChecking(customer, DEPOSIT_CENTS);
            case 2 -> new TransactSavings(customer, SAVING_CENTS);
            case 3 -> new WriteCheck(customer, CHECK_CENTS);
            default -> new SendPayment(customer, popularity.nextExcept(customer, random), PAYMENT_CENTS);
        };
    }

    @Override
    public Query<?> read(RandomGenerator random) {
        return new Balance(popularity.next(random));
    }

    @Override
    public Model model() {
        return new SmallbankModel(customers);
    }
}
