package org.tallystick.cli;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/** Clients that repeat calls over HTTP, each in a lane of its own. None repeats a transaction, so every hiccup shows. */
final class SteadyLoad implements AutoCloseable {
    /** All clients send at the same ticks. Their calls then share blocks, which leaves the commands some processor time. */
    private static final long TICK_NANOS = Duration.ofMillis(250).toNanos();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Hash chainId;
    private final Signer key;
    private final List<Response> responses = new ArrayList<>(); // guarded by this

    /** A call that became final, with the time at which its client learnt that. */
    record Response(ContractId contract, long height, boolean succeeded, long nanos) {}

    SteadyLoad(Hash chainId, Signer key) {
        this.chainId = chainId;
        this.key = key;
    }

    void addClient(URI gateway, ContractId contract, Bytes call) {
        int lane = 100 + clients.size(); // the commands sign with the same account
        clients.add(threads.submit(() -> {
            for (long sequence = 0; awaitTick(); sequence++) {
                Transaction body = Transaction.builder(chainId, AccountCodec.idOf(key.publicKey()))
                        .laneAndSequence(lane, sequence)
                        .validUntil(Instant.now().plusSeconds(60).truncatedTo(ChronoUnit.MILLIS))
                        .call(contract, call)
                        .build();
                note(contract, submit(gateway, TransactionCodec.sign(body, List.of(key))));
            }
            return null;
        }));
    }

    private boolean awaitTick() throws InterruptedException {
        return !stopping.await(TICK_NANOS - Math.floorMod(System.nanoTime(), TICK_NANOS), TimeUnit.NANOSECONDS);
    }

    private Map<String, JsonNode> submit(URI gateway, SignedTransaction signed)
            throws IOException, InterruptedException, MalformedException {
        String json = JsonText.compact(object(
                "body",
                TransactionCodec.encodeBody(signed.body()).toHex(),
                "signatures",
                signed.signatures().stream()
                        .map(signature ->
                                signature.key() + ":" + signature.signature().toHex())
                        .toList()));
        HttpRequest request = HttpRequest.newBuilder(gateway.resolve("/v1/transactions"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        String response =
                http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        JsonNode receipt = JsonText.parse(response).members().get("receipt");
        if (receipt == null) {
            throw new AssertionError("a call did not become final: " + response);
        }
        return receipt.members();
    }

    private synchronized void note(ContractId contract, Map<String, JsonNode> receipt) throws MalformedException {
        long height = Long.parseLong(receipt.get("height").text());
        boolean succeeded = !receipt.containsKey("revert");
        responses.add(new Response(contract, height, succeeded, System.nanoTime()));
    }

    /** Returns the responses so far, in order. Rethrows the failure of a client that has stopped. */
    synchronized List<Response> responses() throws InterruptedException, ExecutionException {
        for (Future<?> client : clients) {
            if (client.isDone()) {
                client.get();
            }
        }
        return List.copyOf(responses);
    }

    /** Stops submitting calls and waits for those in flight. */
    void stop() throws InterruptedException, ExecutionException {
        stopping.countDown();
        for (Future<?> client : clients) {
            client.get();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
