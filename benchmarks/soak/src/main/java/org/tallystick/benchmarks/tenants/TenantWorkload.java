package org.tallystick.benchmarks.tenants;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The workload shared by the command and its hosts. On each ledger, each host's client issues an asset and repeatedly pays one
 * unit to a single account, whose balance therefore counts the committed transfers.
 */
final class TenantWorkload {
    /** The number of hosts. Each is a validator of every ledger. */
    static final int HOSTS = 4;

    private static final String SYMBOL = "EUR";
    private static final AccountId PAYEE = new AccountId(Sha256.hash(Bytes.utf8("payee")));

    private TenantWorkload() {}

    static String ledgerName(int number) {
        return String.format(Locale.ROOT, "town-%04d", number);
    }

    static List<String> hostNames() {
        return IntStream.range(0, HOSTS).mapToObj(host -> "host-" + host).toList();
    }

    /** Derives a test key from a public name. */
    static PrivateKey key(String name) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(name)).toArray());
    }

    static AccountId idOf(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    static PrivateKey client(int host) {
        return key("client of host " + host);
    }

    /** An incompressible memo that identifies one ledger's transfers. */
    static Bytes marker(int ledger) {
        return Sha256.hash(Bytes.utf8("marker " + ledger)).toBytes();
    }

    static TokenContract.Issue issue(int host) {
        return new TokenContract.Issue(SYMBOL, idOf(client(host)), Amount.of(1L << 40));
    }

    static Hash asset(int host) {
        return TokenContract.assetId(idOf(client(host)), SYMBOL);
    }

    static TokenContract.Transfer payment(int host, Bytes memo) {
        return new TokenContract.Transfer(asset(host), PAYEE, Amount.of(1), memo);
    }

    static TokenContract.BalanceOf paidBy(int host) {
        return new TokenContract.BalanceOf(asset(host), PAYEE);
    }
}
