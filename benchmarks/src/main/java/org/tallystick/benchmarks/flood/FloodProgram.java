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
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.ValueJson;
import org.tallystick.testkit.TokenCalls;

/**
 * The attackers, in a process of their own so that their processor time can be told apart. Each line of input switches the
 * flood on or off, and is answered with three totals: sent by peers, sent over HTTP, and keys that were banned.
 */
public final class FloodProgram {
    private static final int PEERS = 4;
    private static final int HTTP_CLIENTS = 4;
    private static final int ACCOUNTS = 500;
    private static final int TRANSACTIONS = 20_000;
    private static final long TICK_NANOS = 20_000_000;
    private static final long SECOND_NANOS = 1_000_000_000;

    /** A transaction as peers and as HTTP clients send it. It is made beforehand, so sending costs little. */
    private record Shot(Hash id, Bytes encoded, String json) {}

    private final Hash chainId;
    private final AtomicLong ofPeers = new AtomicLong();
    private final AtomicLong ofClients = new AtomicLong();
    private final AtomicLong banned = new AtomicLong();
    private final AtomicInteger next = new AtomicInteger();
    private volatile boolean isOn;

    private FloodProgram(Hash chainId) {
        this.chainId = chainId;
    }

    /** Takes chain id, the node's key and port, the gateway, a funded account's key, and the rates of peers and clients. */
    public static void main(String[] arguments) throws IOException {
        FloodProgram flood = new FloodProgram(Hash.fromHex(arguments[0]));
        NodeId victim = new NodeId(PublicKey.parse(arguments[1]));
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[2]));
        List<Shot> unfunded = flood.shots(TRANSACTIONS, Optional.empty());
        List<Shot> forged = flood.shots(TRANSACTIONS / 10, Optional.of(PublicKey.parse(arguments[4])));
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
            Output.say("%d %d %d", flood.ofPeers.get(), flood.ofClients.get(), flood.banned.get());
        }
        System.exit(0);
    }

    /** Well signed by accounts without funds; or in the name of a funded key, with another key's signature. */
    private List<Shot> shots(int count, Optional<PublicKey> impersonated) {
        List<Signer> keys = IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> FloodCommand.key("unfunded " + number))
                .toList();
        List<Shot> shots = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Signer key = keys.get(i % ACCOUNTS);
            PublicKey named = impersonated.orElse(key.publicKey());
            Transaction body = Transaction.builder(chainId, AccountCodec.idOf(named))
                    .place(100, 0)
                    .validUntil(Instant.now().plus(Duration.ofMinutes(8)))
                    .call(TokenContract.ID, TokenCalls.issue("FLOOD", AccountCodec.idOf(named), 1 + i))
                    .resourceLimit(2_000)
                    .fee(Fee.upTo(Amount.of(100_000)))
                    .build();
            TransactionSignature signature = new TransactionSignature(
                    named,
                    TransactionCodec.sign(body, List.of(key)).witnesses().get(0).signature());
            String json = JsonText.compact(Map.of(
                    "body",
                    TransactionCodec.encodeBody(body).toHex(),
                    "signatures",
                    List.of(ValueJson.scalar(signature))));
            shots.add(new Shot(
                    TransactionCodec.id(body),
                    TransactionCodec.encode(new SignedTransaction(body, List.of(signature))),
                    json));
        }
        return shots;
    }

    private Shot nextOf(List<Shot> shots) {
        return shots.get(Math.floorMod(next.getAndIncrement(), shots.size()));
    }

    /** A peer comes back at most once a second, since new keys would otherwise cost the attackers more than the node. */
    private void startPeer(HostilePeer peer, List<Shot> shots, int perSecond) {
        AtomicLong renewed = new AtomicLong(System.nanoTime());
        start(perSecond, ofPeers, () -> {
            if (System.nanoTime() - renewed.get() > SECOND_NANOS && peer.renew()) {
                renewed.set(System.nanoTime());
                banned.incrementAndGet();
            }
            Shot shot = nextOf(shots);
            return peer.push(shot.id(), shot.encoded().toArray());
        });
    }

    private void startClient(URI gateway, int address, List<Shot> shots, int perSecond) {
        start(perSecond, ofClients, new BooleanSupplier() {
            private RawHttp http; // null after the gateway has closed the connection

            @Override
            public boolean getAsBoolean() {
                try {
                    http = http == null ? new RawHttp(gateway, address) : http;
                    http.ask(
                            "POST /v1/transactions",
                            "Accept: */*",
                            nextOf(shots).json());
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
            // Closing is all.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends at a rate while the flood is on. What could not be sent is made up for, up to a fifth of a second. */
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
