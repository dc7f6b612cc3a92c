package org.tallystick.benchmarks.soak;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.testkit.TokenCalls;

/** A single validator under load that prints acknowledged transactions until it is killed. */
final class KilledNode {
    private static final int CALLS = 64;

    private final AccountClient account;
    private final AtomicInteger number = new AtomicInteger();

    private KilledNode(AccountClient account) {
        this.account = account;
    }

    /** Takes the cluster's directory, the node's index, and a unique run number. */
    public static void main(String[] args) throws InterruptedException {
        LocalCluster cluster = LocalCluster.attach(Path.of(args[0]));
        Ledger ledger = SoakLedger.node(cluster, Integer.parseInt(args[1])).open();
        println("UP");
        KilledNode node = new KilledNode(ledger.account(cluster.accountKey("life " + args[2])));
        for (int i = 0; i < CALLS; i++) {
            node.call();
        }
        Thread.currentThread().join(); // until it is killed
    }

    private void call() {
        account.callForOutcome(TokenContract.ID, TokenCalls.issue("T" + number.getAndIncrement(), account.id(), 1))
                .whenComplete((result, fault) -> {
                    if (result instanceof SubmitResult.Final ended) {
                        println(ended.receipt().transactionId().toString());
                    }
                    call();
                });
    }

    private static void println(String line) {
        System.out.println(line);
        System.out.flush();
    }
}
