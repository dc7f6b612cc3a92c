package org.tallystick.benchmarks.cluster.workload;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.Asset;
import org.tallystick.contract.token.TokenContract.AssetOf;
import org.tallystick.contract.token.TokenContract.BalanceOf;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.contract.token.TokenContract.Transfer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Token workload: each write transfers one unit to another account, and each read queries a balance. */
final class TransferWorkload implements Workload {
    private static final String SYMBOL = "LOAD";
    private static final Amount ONE = Amount.of(1);

    /** The amount issued to an account whose balance is below {@link #MIN_BALANCE}. */
    private static final Amount FUNDS = Amount.of(1_000_000);

    private static final long MIN_BALANCE = 100_000;

    private final ContractCodec codec = new TokenContract().codec();
    private final AccountId treasury;
    private final List<AccountId> accounts;
    private final Hash asset;
    private final Bytes memo;
    private final Zipf popularity;

    /** Each transfer is padded with a memo to {@code payload} bytes of call data. */
    TransferWorkload(AccountId treasury, List<AccountId> accounts, int payload, double skew) {
        this.treasury = treasury;
        this.accounts = List.copyOf(accounts);
        this.asset = TokenContract.assetId(treasury, SYMBOL);
        this.popularity = new Zipf(accounts.size(), skew);
        int withoutMemo =
                codec.encode(new Transfer(asset, treasury, ONE, Bytes.EMPTY)).size();
        this.memo = Bytes.wrap(new byte[Math.max(0, payload - withoutMemo)]);
    }

    @Override
    public ContractCodec codec() {
        return codec;
    }

    @Override
    public Call<?> firstWrite() {
        return new Transfer(asset, accounts.get(1), ONE, memo);
    }

    @Override
    public Call<?> write(int sender, RandomGenerator random) {
        return new Transfer(asset, accounts.get(popularity.nextExcept(sender, random)), ONE, memo);
    }

    @Override
    public Query<?> read(RandomGenerator random) {
        return new BalanceOf(asset, accounts.get(popularity.next(random)));
    }

    @Override
    public Model model() {
        return new TokenModel();
    }

    /** The state scan reads each account's balance, then the asset and its supply. */
    private final class TokenModel implements Model {
        private final Map<AccountId, Long> balances = new HashMap<>();
        private long supply;

        @Override
        public int scanSize() {
            return accounts.size() + 1;
        }

        @Override
        public Query<?> scanQuery(int index) {
            return index < accounts.size() ? new BalanceOf(asset, accounts.get(index)) : new AssetOf(asset);
        }

        @Override
        public void restore(int index, Object response) {
            if (response instanceof Amount balance) {
                balances.put(accounts.get(index), balance.units());
                supply += balance.units();
            }
        }

        @Override
        public Iterator<Call<?>> missing() {
            return accounts.stream()
                    .filter(account -> balance(account) < MIN_BALANCE)
                    .<Call<?>>map(account -> new Issue(SYMBOL, account, FUNDS))
                    .iterator();
        }

        @Override
        public boolean execute(AccountId sender, Call<?> call) {
            if (call instanceof Issue issue) {
                supply += issue.amount().units();
                balances.merge(issue.to(), issue.amount().units(), Long::sum);
                return true;
            }
            Transfer transfer = (Transfer) call;
            long amount = transfer.amount().units();
            if (balance(sender) < amount) {
                return false;
            }
            balances.merge(sender, -amount, Long::sum);
            balances.merge(transfer.to(), amount, Long::sum);
            return true;
        }

        @Override
        public Object expectedResult(Query<?> query) {
            if (query instanceof BalanceOf balanceOf) {
                return Amount.of(balance(balanceOf.account()));
            }
            return supply == 0 ? Optional.empty() : Optional.of(new Asset(treasury, SYMBOL, Amount.of(supply)));
        }

        private long balance(AccountId account) {
            return balances.getOrDefault(account, 0L);
        }

        @Override
        public long money() {
            return supply;
        }

        @Override
        public long moneyIn(Object response) {
            return response instanceof Amount balance ? balance.units() : 0;
        }
    }
}
