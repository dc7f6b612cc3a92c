package org.tallystick.benchmarks.gateway;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Grants;
import org.tallystick.gateway.AccessToken;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.node.cluster.LocalCluster;

/** In-process validators on RocksDB and real sockets, with 200 clients that send transfers to the first validator. */
final class TransferNodes implements AutoCloseable {
    static final int CLIENTS = 200;

    private static final int PAYEES = 1_000;
    private static final Amount FUNDS_PER_CLIENT = Amount.of(1_000_000);
    private static final int ATTACHMENT_CLIENTS = 8;
    private static final int RETENTION_DAYS = 1;
    private static final Duration TOKEN_VALIDITY = Duration.ofSeconds(500);
    private static final Duration TRANSACTION_VALIDITY = Duration.ofMinutes(1);

    /** A lane that the embedded clients of the same accounts do not use. */
    private static final int HTTP_LANE = 1_000;

    /** The number of transfers finalised so far. */
    final AtomicLong finals = new AtomicLong();

    final Ledger first;

    private final LocalCluster cluster;
    private final List<Signer> keys = IntStream.range(0, CLIENTS)
            .mapToObj(i -> SignatureProvider.AUTO.signer(key(i)))
            .toList();
    private final List<AccountId> payees = IntStream.range(0, PAYEES)
            .mapToObj(i -> AccountCodec.idOf(key(i).publicKey()))
            .toList();
    private final Hash asset = TokenContract.assetId(payees.get(0), "LOAD");

    TransferNodes(Path directory, int count, LedgerService... services) {
        // The first client is a governor, so that it gets the gateway's reserved capacity.
        Governance governance =
                Governance.byMajority(List.of(new Governor("first", payees.get(0), key(0).publicKey())));
        cluster = LocalCluster.in(directory)
                .network("gateway")
                .validators(count)
                .contract(new Grants())
                .genesis(genesis -> genesis.governance(governance))
                .create();
        first = cluster.start(0, node -> {
            Stream.of(services).forEach(node::service);
            return node.holdFor("*");
        });
        for (int index = 1; index < count; index++) {
            cluster.start(index, node -> node.holdFor("*"));
        }
        cluster.awaitRunning();
        fundClients();
    }

    private void fundClients() {
        List<CompletableFuture<?>> issues = new ArrayList<>();
        for (AccountId client : payees.subList(0, CLIENTS)) {
            TokenContract.Issue issue = new TokenContract.Issue("LOAD", client, FUNDS_PER_CLIENT);
            issues.add(first.account(keys.get(0)).call(issue).thenAccept(CallResult::value));
        }
        issues.forEach(CompletableFuture::join);
        // A first write through the node admits each client, which the gateway never does.
        keys.subList(0, CLIENTS).stream()
                .map(key -> first.account(key).call(transfer()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8("key " + number)).toArray());
    }

    private TokenContract.Transfer transfer() {
        return new TokenContract.Transfer(
                asset, payees.get(ThreadLocalRandom.current().nextInt(payees.size())), Amount.of(1));
    }

    /** Starts embedded clients that together send at most {@code rate} transfers per second, until the returned handle is closed. */
    AutoCloseable embedded(int rate) {
        AtomicBoolean running = new AtomicBoolean(true);
        AtomicLong due = new AtomicLong(System.nanoTime());
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Executor throttled = task -> {
            long early = due.addAndGet(TimeUnit.SECONDS.toNanos(1) / rate) - System.nanoTime();
            if (early > 0) {
                timer.schedule(task, early, TimeUnit.NANOSECONDS);
            } else {
                task.run();
            }
        };
        List<CompletableFuture<Void>> loops = keys.stream()
                .map(key -> loop(first.account(key), running, throttled))
                .toList();
        return () -> {
            running.set(false);
            loops.forEach(CompletableFuture::join);
            timer.shutdown();
        };
    }

    private CompletableFuture<Void> loop(AccountClient client, AtomicBoolean running, Executor throttled) {
        return client.call(transfer())
                .thenComposeAsync(
                        result -> {
                            finals.incrementAndGet();
                            return running.get()
                                    ? loop(client, running, throttled)
                                    : CompletableFuture.completedFuture(null);
                        },
                        throttled);
    }

    /** Starts eight unthrottled clients that send calls with attachments. All nodes are custodians. */
    AutoCloseable attachments(int bytes) {
        Call<?> setCustodians = new SetClass(
                new DataClass(cluster.name(0), "benefits"),
                RETENTION_DAYS,
                0,
                cluster.nodes().stream().map(node -> node.nodeId().key()).toList());
        first.account(keys.get(0))
                .call(new GovernanceContract.Propose(first.governance().proposal(setCustodians)))
                .join();
        Grants.Bill bill = new Grants.Bill("name", Blob.of(Bytes.wrap(new byte[bytes])));
        return RawHttp.clients(ATTACHMENT_CLIENTS, (index, running) -> {
            while (running.getAsBoolean()) {
                first.account(keys.get(index))
                        .call(new Grants.Prove(Attachment.of(bill)))
                        .join();
            }
        });
    }

    /** Runs the same clients over HTTP, each with its own gateway connection. */
    AutoCloseable overHttp(URI gateway) {
        String token = AccessToken.sign(
                        first.chainId(),
                        AccessToken.fetchAudience(gateway),
                        payees.get(0),
                        first.hostTime().plus(TOKEN_VALIDITY),
                        keys.get(0))
                .token();
        ContractCodec codec = first.state().codec(TokenContract.ID).orElseThrow();
        return RawHttp.clients(CLIENTS, (index, running) -> {
            try (RawHttp http = new RawHttp(gateway, 1)) {
                long sequence =
                        first.state().nextSequence(payees.get(index), HTTP_LANE).join();
                while (running.getAsBoolean()) {
                    submit(http, token, signedTransfer(codec, index, sequence++));
                    finals.incrementAndGet();
                }
            }
        });
    }

    /** Builds a client's transfer in the gateway's JSON format. */
    private String signedTransfer(ContractCodec codec, int client, long sequence) {
        Transaction body = Transaction.builder(first.chainId(), payees.get(client))
                .laneAndSequence(HTTP_LANE, sequence)
                .validUntil(first.now().plus(TRANSACTION_VALIDITY))
                .call(TokenContract.ID, codec.encode(transfer()))
                .build();
        SignedTransaction signed = TransactionCodec.sign(body, List.of(keys.get(client)));
        Object signature = ValueJson.scalar(signed.signatures().get(0));
        return JsonText.compact(
                Map.of("body", TransactionCodec.encodeBody(body).toHex(), "signatures", List.of(signature)));
    }

    /** Submits a transaction, retrying while the node is busy. Throws if it does not succeed. */
    private static void submit(RawHttp http, String token, String json) throws IOException {
        String response;
        do {
            response = http.exchange("POST /v1/transactions", "Authorization: Bearer " + token, json);
        } while (response.contains("\"BUSY\""));
        if (!response.contains("SUCCEEDED")) {
            throw new IllegalStateException(response);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
