package org.tallystick.benchmarks.gateway;

import java.net.URI;
import java.nio.file.Path;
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
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.projection.Grants;
import org.tallystick.schema.ValueJson;

/** Validators in this process, on RocksDB and real sockets, and 200 clients that send transfers to the first. */
final class TransferNodes implements AutoCloseable {
    static final int CLIENTS = 200;

    final AtomicLong finals = new AtomicLong();
    final Ledger first;

    private final LocalCluster cluster;
    private final List<Signer> keys = IntStream.range(0, CLIENTS)
            .mapToObj(i -> SignatureProvider.AUTO.signer(key(i)))
            .toList();
    private final List<AccountId> payees = IntStream.range(0, 1_000)
            .mapToObj(i -> AccountCodec.idOf(key(i).publicKey()))
            .toList();
    private final Hash asset = TokenContract.assetId(payees.get(0), "LOAD");

    TransferNodes(Path directory, int count, LedgerService... services) {
        // The first client governs, so that the gateway gives it a governor's room.
        Governance governance = new Governance(List.of(new Governor("first", payees.get(0), key(0).publicKey())), 1, 1);
        cluster = LocalCluster.in(directory)
                .network("gateway")
                .validators(count)
                .builtInContracts(TokenContract.ID, AttachmentsContract.ID)
                .contract(new Grants())
                .genesis(genesis -> genesis.governance(governance))
                .found();
        first = cluster.start(0, node -> {
            Stream.of(services).forEach(node::service);
            return node.holdFor("*");
        });
        for (int index = 1; index < count; index++) {
            cluster.start(index, node -> node.holdFor("*"));
        }
        cluster.awaitRunning();
        payees.stream()
                .limit(CLIENTS)
                .map(to -> first.account(keys.get(0)).call(new TokenContract.Issue("LOAD", to, Amount.of(1_000_000))))
                .toList()
                .forEach(call -> call.join().resultOrThrow());
    }

    static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8("key " + number)).toArray());
    }

    private TokenContract.Transfer transfer() {
        return new TokenContract.Transfer(
                asset, payees.get(ThreadLocalRandom.current().nextInt(payees.size())), Amount.of(1));
    }

    /** Clients in this process, until the result is closed; at most at a rate a second. */
    AutoCloseable embedded(int rate) {
        AtomicBoolean on = new AtomicBoolean(true);
        AtomicLong due = new AtomicLong(System.nanoTime());
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Executor paced = task -> {
            long early = due.addAndGet(1_000_000_000L / rate) - System.nanoTime();
            if (early > 0) {
                timer.schedule(task, early, TimeUnit.NANOSECONDS);
            } else {
                task.run();
            }
        };
        List<CompletableFuture<Void>> loops =
                keys.stream().map(key -> loop(first.account(key), on, paced)).toList();
        return () -> {
            on.set(false);
            loops.forEach(CompletableFuture::join);
            timer.shutdown();
        };
    }

    private CompletableFuture<Void> loop(AccountClient client, AtomicBoolean on, Executor paced) {
        return client.call(transfer())
                .thenComposeAsync(
                        result -> {
                            result.resultOrThrow();
                            finals.incrementAndGet();
                            return on.get() ? loop(client, on, paced) : CompletableFuture.completedFuture(null);
                        },
                        paced);
    }

    /** Eight clients that make calls with attachments as fast as these are taken; all nodes hold them. */
    AutoCloseable attachments(int bytes) {
        Call<?> holders = new SetClass(
                new DataClass(cluster.name(0), "benefits"),
                1,
                0,
                cluster.nodes().stream().map(node -> node.nodeId().key()).toList());
        first.account(keys.get(0))
                .call(new GovernanceContract.Propose(first.governance().proposal(holders)))
                .join()
                .resultOrThrow();
        Grants.Bill bill = new Grants.Bill("name", Blob.of(Bytes.wrap(new byte[bytes])));
        return RawHttp.clients(8, (index, on) -> {
            while (on.getAsBoolean()) {
                first.account(keys.get(index))
                        .call(new Grants.Prove(Attachment.of(bill)))
                        .join()
                        .resultOrThrow();
            }
        });
    }

    /** The same clients, each with a connection to the gateway. */
    AutoCloseable overHttp(URI gateway) {
        String token = ReaderStatement.sign(
                        first.chainId(), gateway, payees.get(0), first.now().plusSeconds(500), keys.get(0))
                .token();
        ContractCodec codec = first.state().codec(TokenContract.ID).orElseThrow();
        return RawHttp.clients(CLIENTS, (index, on) -> {
            try (RawHttp http = new RawHttp(gateway, 1)) {
                for (long sequence = first.state()
                                .nextSequence(payees.get(index), 1_000)
                                .join();
                        on.getAsBoolean();
                        sequence++) {
                    Transaction body = Transaction.builder(first.chainId(), payees.get(index))
                            .place(1_000, sequence)
                            .validUntil(first.now().plusSeconds(60))
                            .call(TokenContract.ID, codec.encode(transfer()))
                            .build();
                    Object signature = ValueJson.scalar(TransactionCodec.sign(body, List.of(keys.get(index)))
                            .witnesses()
                            .get(0));
                    String json = JsonText.compact(Map.of(
                            "body", TransactionCodec.encodeBody(body).toHex(), "signatures", List.of(signature)));
                    String answer;
                    do {
                        answer = http.ask("POST /v1/transactions", "Authorization: Bearer " + token, json);
                    } while (answer.contains("\"BUSY\""));
                    if (!answer.contains("SUCCEEDED")) {
                        throw new IllegalStateException(answer);
                    }
                    finals.incrementAndGet();
                }
            }
        });
    }

    @Override
    public void close() {
        cluster.close();
    }
}
