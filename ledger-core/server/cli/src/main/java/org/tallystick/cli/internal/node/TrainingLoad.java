package org.tallystick.cli.internal.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.tallystick.api.AccountClient;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;

/**
 * Sends transfers through a temporary network of two validators in this JVM. The installation script records the classes and
 * method profiles of this run, which include those of TLS, gossip and consensus. A single node would use none of them.
 */
final class TrainingLoad {
    private static final String SYMBOL = "EUR";
    private static final int ACCOUNTS = 24;

    private TrainingLoad() {}

    /**
     * Blocks for about the duration, plus the start of the network and one round of transfers.
     *
     * @param directory a new directory for the network, which the caller deletes
     */
    static void run(Path directory, Duration duration) {
        try (LocalCluster cluster =
                LocalCluster.in(directory).validators(2).create().startAll()) {
            List<AccountClient> accounts = IntStream.range(0, ACCOUNTS)
                    .mapToObj(i -> cluster.node(i % 2).account(cluster.accountKey("account" + i)))
                    .toList();
            accounts.stream()
                    .map(account -> account.call(new TokenContract.Issue(SYMBOL, account.id(), Amount.of(1_000_000))))
                    .toList()
                    .forEach(CompletableFuture::join);
            AccountClient recipient = cluster.node(0).account(cluster.accountKey("recipient"));
            long end = System.nanoTime() + duration.toNanos();
            int round = 0;
            do {
                transfer(accounts.subList(0, round++ % 2 == 0 ? ACCOUNTS : 1), recipient);
            } while (System.nanoTime() - end < 0);
        }
    }

    private static void transfer(List<AccountClient> senders, AccountClient recipient) {
        CompletableFuture.allOf(senders.stream()
                        .map(sender -> {
                            Hash asset = TokenContract.assetId(sender.id(), SYMBOL);
                            return sender.call(
                                    new TokenContract.Transfer(asset, recipient.id(), Amount.of(1), Bytes.EMPTY));
                        })
                        .toArray(CompletableFuture[]::new))
                .join();
    }
}
