package org.tallystick.benchmarks.flood;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.tallystick.benchmarks.Output;
import org.tallystick.benchmarks.gateway.RawHttp;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.testkit.TokenCalls;

/**
 * Runs the attackers in a separate process, to measure their CPU time separately. Each input line switches the flood on or off;
 * the response has three totals: sent by peers, sent over HTTP, and banned keys.
 */
public final class FloodProgram {
    private static final int PEERS = 4;
    private static final int HTTP_CLIENTS = 4;
    private static final int ACCOUNTS = 500;
    private static final int TRANSACTIONS = 20_000;
    private static final long TICK_NANOS = 20_000_000;
    private static final long SECOND_NANOS = 1_000_000_000;

    /** A transaction pre-encoded for both gossip and HTTP, so that sending is cheap. */
    private record SpamTransaction(Hash id, Bytes encoded, String json) {}

    private final Hash chainId;
    private final AtomicLong sentByPeers = new AtomicLong();
    private final AtomicLong sentByClients = new AtomicLong();
    private final AtomicLong banned = new AtomicLong();
    private final AtomicInteger next = new AtomicInteger();
    private volatile boolean isOn;

    private FloodProgram(Hash chainId) {
        this.chainId = chainId;
    }

    /** Arguments: chain id, node key and port, gateway, a funded account's key, and the peer and client rates. */
    public static void main(String[] arguments) throws IOException {
        FloodProgram flood = new FloodProgram(Hash.fromHex(arguments[0]));
        NodeId victim = new NodeId(PublicKey.parse(arguments[1]));
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[2]));
        List<SpamTransaction> unfunded = flood.createSpam(TRANSACTIONS, Optional.empty());
        List<SpamTransaction> forged = flood.createSpam(TRANSACTIONS / 10, Optional.of(PublicKey.parse(arguments[4])));
        for (int i = 0; i < PEERS; i++) {
            flood.startPeer(
                    new HostilePeer(flood.chainId, address, victim), unfunded, Integer.parseInt(arguments[5]) / PEERS);
        }
        flood.startPeer(new HostilePeer(flood.chainId, address, victim), forged, Integer.parseInt(arguments[5]) / 10);
        for (int i = 0; i < HTTP_CLIENTS; i++) {
            flood.startClient(
                    URI.create(arguments[3]),
                    2 + i,
                    i == 0 ? forged : unfunded,
                    Integer.parseInt(arguments[6]) / HTTP_CLIENTS);
        }
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            flood.isOn = order.equals("on");
            Output.printLine("%d %d %d", flood.sentByPeers.get(), flood.sentByClients.get(), flood.banned.get());
        }
        System.exit(0);
    }

    /** Creates validly signed transactions from unfunded accounts, or forgeries that impersonate a funded key. */
    private List<SpamTransaction> createSpam(int count, Optional<PublicKey> impersonated) {
        List<Signer> keys = IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> FloodCommand.key("unfunded " + number))
                .toList();
        List<SpamTransaction> spam = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Signer key = keys.get(i % ACCOUNTS);
            PublicKey named = impersonated.orElse(key.publicKey());
            Transaction body = Transaction.builder(chainId, AccountCodec.idOf(named))
                    .laneAndSequence(100, 0)
                    .validUntil(Instant.now().plus(Duration.ofMinutes(8)))
                    .call(TokenContract.ID, TokenCalls.issue("FLOOD", AccountCodec.idOf(named), 1 + i))
                    .resourceLimit(2_000)
                    .fee(Fee.upTo(Amount.of(100_000)))
                    .build();
            TransactionSignature signature = new TransactionSignature(
                    named,
                    TransactionCodec.sign(body, List.of(key))
                            .signatures()
                            .get(0)
                            .signature());
            String json = JsonText.compact(Map.of(
                    "body",
                    TransactionCodec.encodeBody(body).toHex(),
                    "signatures",
                    List.of(ValueJson.scalar(signature))));
            spam.add(new SpamTransaction(
                    TransactionCodec.id(body),
                    TransactionCodec.encode(new SignedTransaction(body, List.of(signature))),
                    json));
        }
        return spam;
    }

    private SpamTransaction nextOf(List<SpamTransaction> spam) {
        return spam.get(Math.floorMod(next.getAndIncrement(), spam.size()));
    }

    /** A peer reconnects at most once per second; otherwise new keys would cost the attackers more than the node. */
    private void startPeer(HostilePeer peer, List<SpamTransaction> spam, int perSecond) {
        AtomicLong renewed = new AtomicLong(System.nanoTime());
        start(perSecond, sentByPeers, () -> {
            if (System.nanoTime() - renewed.get() > SECOND_NANOS && peer.renew()) {
                renewed.set(System.nanoTime());
                banned.incrementAndGet();
            }
            SpamTransaction shot = nextOf(spam);
            return peer.push(shot.id(), shot.encoded().toArray());
        });
    }

    private void startClient(URI gateway, int address, List<SpamTransaction> spam, int perSecond) {
        start(perSecond, sentByClients, new BooleanSupplier() {
            private RawHttp http; // null after the gateway has closed the connection

            @Override
            public boolean getAsBoolean() {
                try {
                    http = http == null ? new RawHttp(gateway, address) : http;
                    http.exchange(
                            "POST /v1/transactions", "Accept: */*", nextOf(spam).json());
                    return true;
                } catch (IOException closed) {
                    discard(http);
                    http = null;
                    return false;
                }
            }
        });
    }

    private static void discard(RawHttp http) {
        try (http) {
            // Ignored: the connection is being discarded.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends at a fixed rate while the flood is on, catching up on at most 200 ms of backlog. */
    private void start(int perSecond, AtomicLong sent, BooleanSupplier send) {
        Thread thread = new Thread(() -> {
            long gap = SECOND_NANOS / Math.max(1, perSecond);
            long due = System.nanoTime();
            while (perSecond > 0) {
                long now = System.nanoTime();
                due = isOn ? Math.max(due, now - SECOND_NANOS / 5) : now;
                while (isOn && due < now && send.getAsBoolean()) {
                    sent.incrementAndGet();
                    due += gap;
                }
                LockSupport.parkNanos(TICK_NANOS);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
