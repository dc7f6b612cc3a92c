package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.api.StoreReport;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.testkit.TokenCalls;

/** The ledger that the tests of this package use, and their usual steps on it. */
final class TokenLedger {
    private TokenLedger() {}

    /** A cluster with the default ledger. */
    static LocalCluster.Builder in(Path directory) {
        return LocalCluster.in(directory);
    }

    /** An account that has made no call yet. */
    static AccountClient newAccount(Ledger node) {
        return node.account(newKey());
    }

    /** Has an account issue a euro to itself, and waits until that is final. */
    static void issue(AccountClient account) throws Exception {
        assertThat(account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
                        .get(30, TimeUnit.SECONDS)
                        .receiptOrThrow()
                        .succeeded())
                .isTrue();
    }

    /** Waits until a validator reports that its store is behind its watermark, and returns the code in that message. */
    static String awaitLossCode(Ledger node) {
        return await().atMost(Duration.ofSeconds(60))
                .until(() -> node.health().describe(), text -> text.contains("older than its signing watermark"))
                .replaceFirst("(?s).*declare-loss=(\\w+).*", "$1");
    }

    static PrivateKey newKey() {
        return PrivateKey.generate(new SecureRandom());
    }

    /** Waits until a call is final, and returns its result. */
    static <R> R call(AccountClient account, Call<R> call) {
        return account.callForOutcome(call).join().resultOrThrow();
    }

    static AccessContract.Grant grant(String role, AccountClient to, String scope) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, to.id(), scope), AccessContract.Terms.UNLIMITED);
    }

    /** Why the ledger rejects a call of an account; empty if the call succeeds. */
    static Optional<Rejection.Reason> rejection(AccountClient account) {
        SubmitResult result = account.callForOutcome(new TokenContract.Issue("EUR", account.id(), Amount.of(1)))
                .join()
                .submitted();
        if (result instanceof SubmitResult.Rejected rejected) {
            return Optional.of(rejected.rejection().reason());
        }
        result.resultOrThrow();
        return Optional.empty();
    }

    /** How much of an asset has been issued. */
    static long supply(Ledger node, AccountId issuer, String symbol) throws Exception {
        return node.query(new TokenContract.AssetOf(TokenContract.assetId(issuer, symbol)))
                .get(10, TimeUnit.SECONDS)
                .map(asset -> asset.supply().units())
                .orElse(0L);
    }

    /** Checks the whole store of a node that is stopped. */
    static StoreReport verifyStore(LocalCluster cluster, int index) {
        return LedgerStores.verify(cluster.storage(index), cluster.genesis(), true);
    }
}
