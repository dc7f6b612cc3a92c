package org.tallystick.benchmarks.soak.hostile;

import static org.tallystick.benchmarks.soak.hostile.Participant.accountOf;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Recorder;
import org.tallystick.contract.Call;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Grants;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/**
 * The honest organisations' clients, each using its own organisation's gateway. A client has one call in flight and does not
 * catch up on missed calls, so delays, rejections and disconnects all lower the rate.
 */
final class HonestLoad implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Consortium consortium;
    private final SoakWorkers workers = new SoakWorkers();
    private final AtomicLong finals = new AtomicLong();
    private final AtomicLong finalsOfVictim = new AtomicLong();
    private final Recorder latencyMicros = new Recorder(2);
    private final Map<String, Long> retries = new ConcurrentHashMap<>();
    private int clients;
    private volatile long periodNanos;

    /**
     * The results of one measurement window.
     *
     * @param rate final calls per second
     * @param rateOfVictim the part of that rate at the attacked gateway
     * @param retries retry counts by cause
     */
    record Window(double rate, double rateOfVictim, double p50Millis, double p99Millis, Map<String, Long> retries) {}

    HonestLoad(Consortium consortium) {
        this.consortium = consortium;
    }

    void start() {
        for (Participant member : consortium.honest) {
            for (Signer key : member.staff()) {
                Client client = new Client(member, key, clients++);
                workers.start("honest " + member.name(), client::run);
            }
        }
    }

    /** Sets the total calls per second; infinity disables throttling. */
    void offer(double rate) {
        periodNanos = (long) (1e9 * clients / rate);
    }

    Window measure(double seconds) throws InterruptedException {
        latencyMicros.reset();
        retries.clear();
        long startTime = System.nanoTime();
        long before = finals.get();
        long beforeOfVictim = finalsOfVictim.get();
        TimeUnit.MILLISECONDS.sleep((long) (1_000 * seconds));
        double elapsed = (System.nanoTime() - startTime) / 1e9;
        var latencies = latencyMicros.getIntervalHistogram();
        return new Window(
                (finals.get() - before) / elapsed,
                (finalsOfVictim.get() - beforeOfVictim) / elapsed,
                latencies.getValueAtPercentile(50) / 1e3,
                latencies.getValueAtPercentile(99) / 1e3,
                new TreeMap<>(retries));
    }

    private final class Client {
        private final Participant member;
        private final Signer key;
        private final AccountId account;
        private final Call<?> call;
        private final String authHeader;
        private long sequence;
        private String transaction; // until it is final

        Client(Participant member, Signer key, int number) {
            this.member = member;
            this.key = key;
            this.account = accountOf(key);
            this.call = new Grants.Give(
                    number, account, Amount.of(100), Grants.Purpose.SPORT, "", Optional.empty(), List.of());
            this.authHeader = consortium.signIn(member, account, key);
        }

        void run() throws InterruptedException {
            while (workers.isRunning()) {
                try (HttpLink link = new HttpLink(consortium.gateway(member), "127.0.0.1")) {
                    while (workers.isRunning()) {
                        callOnce(link);
                    }
                } catch (IOException e) {
                    backOff(e.getClass().getSimpleName());
                }
            }
        }

        private void callOnce(HttpLink link) throws IOException, InterruptedException {
            long startTime = System.nanoTime();
            if (transaction == null) {
                transaction = Consortium.json(consortium.sign(account, key, 0, sequence++, call));
            }
            HttpLink.Reply reply = link.exchange("POST /v1/transactions", authHeader, transaction);
            if (!reply.body().contains("\"SUCCEEDED\"")) {
                backOff("status " + reply.status());
                return;
            }
            transaction = null;
            finals.incrementAndGet();
            finalsOfVictim.addAndGet(member.equals(consortium.victim) ? 1 : 0);
            latencyMicros.recordValue((System.nanoTime() - startTime) / 1_000);
            double jitter = ThreadLocalRandom.current().nextDouble(0.9, 1.1); // desynchronises the clients
            workers.pauseUntil(startTime + (long) (jitter * periodNanos));
        }

        /** Backs off for the gateway's Retry-After period. */
        private void backOff(String cause) throws InterruptedException {
            retries.merge(cause, 1L, Long::sum);
            workers.pauseUntil(System.nanoTime() + RETRY_NANOS);
        }
    }

    @Override
    public void close() {
        workers.close();
    }
}
