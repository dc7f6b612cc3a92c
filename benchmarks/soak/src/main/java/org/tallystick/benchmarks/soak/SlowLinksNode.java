package org.tallystick.benchmarks.soak;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.benchmarks.cluster.host.Host;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.testkit.TokenCalls;

/** A validator of {@link SlowLinksSoak}. Runs a burst for each number on standard input, and prints one line of results. */
final class SlowLinksNode {
    /** The size of a large call, rounded down. */
    static final int CALL_BYTES = 17_000;

    private static final int TRANSFERS_PER_CALL = 17;
    private static final int MEMO_BYTES = 915;
    private static final Duration VALIDITY = Duration.ofMinutes(30);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final AccountClient bulkAccount;
    private final AccountClient otherAccount;

    private SlowLinksNode(LocalCluster cluster, Ledger ledger) {
        bulkAccount = ledger.account(cluster.accountKey("bulk"));
        otherAccount = ledger.account(cluster.accountKey("other"));
    }

    /** Takes the cluster's directory, the node's index, and the IP addresses of all nodes. */
    public static void main(String[] args) {
        int index = Integer.parseInt(args[1]);
        List<InetSocketAddress> peers = Stream.of(args)
                .skip(2)
                .map(host -> new InetSocketAddress(host, Host.DEFAULT_PORT))
                .collect(Collectors.toCollection(ArrayList::new));
        InetSocketAddress own = peers.remove(index);
        try (LocalCluster cluster = LocalCluster.attach(Path.of(args[0]));
                Ledger ledger = SoakLedger.node(cluster, index)
                        .transport(NettyTransport.listen(own).bootstrap(peers))
                        .open()) {
            SlowLinksNode node = new SlowLinksNode(cluster, ledger);
            issue(node.bulkAccount, VALIDITY)
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            System.out.println("UP");
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            commands.lines().map(Integer::valueOf).map(node::burst).forEach(System.out::println);
        }
    }

    private static CompletableFuture<SubmitResult> issue(AccountClient account, Duration validFor) {
        return account.withValidity(validFor)
                .callForOutcome(TokenContract.ID, TokenCalls.issue("SLOW", account.id(), 1_000_000));
    }

    /** Returns the calls that are not final, the burst's duration in ms, the small calls, and their maximum latency in ms. */
    private String burst(int calls) {
        TokenContract.Transfer transfer = new TokenContract.Transfer(
                TokenContract.assetId(bulkAccount.id(), "SLOW"),
                otherAccount.id(),
                Amount.of(1),
                Bytes.wrap(new byte[MEMO_BYTES]));
        List<TokenContract.Transfer> batch = Collections.nCopies(TRANSFERS_PER_CALL, transfer);
        long start = System.nanoTime();
        List<CompletableFuture<OptionalLong>> large = Stream.generate(() -> timed(
                        start,
                        bulkAccount
                                .withValidity(VALIDITY)
                                .call(new CallBatch(batch))
                                .thenApply(result -> true)))
                .limit(calls)
                .toList();
        CompletableFuture<Void> all = CompletableFuture.allOf(large.toArray(CompletableFuture<?>[]::new));
        List<CompletableFuture<OptionalLong>> small = new ArrayList<>();
        while (!all.isDone()) {
            small.add(timed(
                    System.nanoTime(),
                    issue(otherAccount, Duration.ofMinutes(1)).thenApply(SubmitResult.Final.class::isInstance)));
            all.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
        }
        long burstMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        long notFinal = Stream.concat(large.stream(), small.stream())
                .filter(call -> call.join().isEmpty())
                .count();
        long slowest =
                small.stream().flatMapToLong(call -> call.join().stream()).max().orElse(0);
        return notFinal + " " + burstMillis + " " + small.size() + " " + slowest;
    }

    /** Completes with a call's latency in ms, or empty if it is not final in time. */
    private static CompletableFuture<OptionalLong> timed(long start, CompletableFuture<Boolean> isFinal) {
        return isFinal.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .handle((result, failure) -> failure == null && result
                        ? OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start))
                        : OptionalLong.empty());
    }
}
