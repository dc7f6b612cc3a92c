package org.tallystick.benchmarks.soak.hostile;

import static org.tallystick.benchmarks.soak.hostile.Participant.accountOf;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;

/**
 * What must always get through the attacked gateway. Every request has a new connection and a new statement, comes from an address
 * that attackers use too, and is not repeated.
 */
final class UrgentCallers implements AutoCloseable {
    /** Of each stop, from before the connection until the receipt. */
    final List<Double> stopSeconds = new CopyOnWriteArrayList<>();

    final List<String> failures = new CopyOnWriteArrayList<>();

    private final Consortium consortium;
    private final Crew crew = new Crew();

    UrgentCallers(Consortium consortium) {
        this.consortium = consortium;
    }

    void start() {
        for (Participant member : consortium.honest.subList(0, 2)) {
            crew.start("stopper of " + member.name(), () -> stopAndResume(member));
        }
        crew.start("governor", this::look);
    }

    private void stopAndResume(Participant member) throws InterruptedException {
        AccessContract.Veto veto = new AccessContract.Veto(TokenContract.ID.name(), member.name());
        for (int lane = 0; crew.isOn(); lane += 2) {
            long began = System.nanoTime();
            Instant end = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(3_600);
            submit(member.stopper(), lane, new AccessContract.Stop(veto, new AccessContract.Halt("", "drill", end)));
            stopSeconds.add((System.nanoTime() - began) / 1e9);
            submit(member.stopper(), lane + 1, new AccessContract.Resume(veto));
            crew.pauseUntil(began + TimeUnit.SECONDS.toNanos(2));
        }
    }

    private void submit(Signer key, int lane, Call<?> call) {
        AccountId account = accountOf(key);
        String json = Consortium.json(consortium.sign(account, key, lane, 0, call));
        expect("\"SUCCEEDED\"", "POST /v1/transactions", consortium.signIn(consortium.victim, account, key), json);
    }

    private void look() throws InterruptedException {
        Signer governor = consortium.victim.governor();
        while (crew.isOn()) {
            expect("", "GET /health/ready", "", "");
            expect("", "GET /tallystick.js", "", "");
            expect("", "GET /v1/status", consortium.signIn(consortium.victim, accountOf(governor), governor), "");
            crew.pauseUntil(System.nanoTime() + TimeUnit.SECONDS.toNanos(1));
        }
    }

    private void expect(String text, String target, String headers, String json) {
        try (HttpLink link = new HttpLink(consortium.gateway(consortium.victim), Attacks.SHARED_ADDRESS)) {
            HttpLink.Reply reply = link.ask(target, headers, json);
            if (reply.status() != 200 || !reply.body().contains(text)) {
                failures.add(target + ": " + reply);
            }
        } catch (IOException e) {
            failures.add(target + ": " + e);
        }
    }

    @Override
    public void close() {
        crew.close();
    }
}
