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
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.projection.Grants;

/**
 * The staff of the honest organisations, each at its own organisation's gateway. A client has one call under way, and does not
 * make up for time that it has lost. So delays, refusals and broken connections all lower the rate.
 */
final class HonestLoad implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Consortium consortium;
    private final Crew crew = new Crew();
    private final AtomicLong finals = new AtomicLong();
    private final AtomicLong finalsOfVictim = new AtomicLong();
    private final Recorder latencyMicros = new Recorder(2);
    private final Map<String, Long> setbacks = new ConcurrentHashMap<>();
    private int clients;
    private volatile long periodNanos;

    /**
     * What became final in a span of time.
     *
     * @param rate calls a second
     * @param rateOfVictim those of them that went through the attacked gateway
     * @param setbacks how often each refusal or fault made a client try again
     */
    record Window(double rate, double rateOfVictim, double p50Millis, double p99Millis, Map<String, Long> setbacks) {}

    HonestLoad(Consortium consortium) {
        this.consortium = consortium;
    }

    void start() {
        for (Participant member : consortium.honest) {
            for (Signer key : member.staff()) {
                Client client = new Client(member, key, clients++);
                crew.start("honest " + member.name(), client::run);
            }
        }
    }

    /** Sets the calls a second of all clients together; infinite for as many as they can make. */
    void offer(double rate) {
        periodNanos = (long) (1e9 * clients / rate);
    }

    Window measure(double seconds) throws InterruptedException {
        latencyMicros.reset();
        setbacks.clear();
        long began = System.nanoTime();
        long before = finals.get();
        long beforeOfVictim = finalsOfVictim.get();
        TimeUnit.MILLISECONDS.sleep((long) (1_000 * seconds));
        double elapsed = (System.nanoTime() - began) / 1e9;
        var latencies = latencyMicros.getIntervalHistogram();
        return new Window(
                (finals.get() - before) / elapsed,
                (finalsOfVictim.get() - beforeOfVictim) / elapsed,
                latencies.getValueAtPercentile(50) / 1e3,
                latencies.getValueAtPercentile(99) / 1e3,
                new TreeMap<>(setbacks));
    }

    private final class Client {
        private final Participant member;
        private final Signer key;
        private final AccountId account;
        private final Call<?> call;
        private final String signedIn;
        private long sequence;
        private String transaction; // until it is final

        Client(Participant member, Signer key, int number) {
            this.member = member;
            this.key = key;
            this.account = accountOf(key);
            this.call = new Grants.Give(
                    number, account, Amount.of(100), Grants.Purpose.SPORT, "", Optional.empty(), List.of());
            this.signedIn = consortium.signIn(member, account, key);
        }

        void run() throws InterruptedException {
            while (crew.isOn()) {
                try (HttpLink link = new HttpLink(consortium.gateway(member), "127.0.0.1")) {
                    while (crew.isOn()) {
                        callOnce(link);
                    }
                } catch (IOException e) {
                    setBack(e.getClass().getSimpleName());
                }
            }
        }

        private void callOnce(HttpLink link) throws IOException, InterruptedException {
            long began = System.nanoTime();
            if (transaction == null) {
                transaction = Consortium.json(consortium.sign(account, key, 0, sequence++, call));
            }
            HttpLink.Reply reply = link.ask("POST /v1/transactions", signedIn, transaction);
            if (!reply.body().contains("\"SUCCEEDED\"")) {
                setBack("status " + reply.status());
                return;
            }
            transaction = null;
            finals.incrementAndGet();
            finalsOfVictim.addAndGet(member.equals(consortium.victim) ? 1 : 0);
            latencyMicros.recordValue((System.nanoTime() - began) / 1_000);
            double jitter = ThreadLocalRandom.current().nextDouble(0.9, 1.1); // or all would call in step
            crew.pauseUntil(began + (long) (jitter * periodNanos));
        }

        /** Waits as long as the gateway's Retry-After asks. */
        private void setBack(String cause) throws InterruptedException {
            setbacks.merge(cause, 1L, Long::sum);
            crew.pauseUntil(System.nanoTime() + RETRY_NANOS);
        }
    }

    @Override
    public void close() {
        crew.close();
    }
}
