package org.tallystick.examples.municipality.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.contracts.poll.PollRecords.TermsOf;
import org.tallystick.contracts.poll.PollRecords.Unfinished;
import org.tallystick.contracts.poll.TrusteeRecords.SeatsOf;

/** Consents to each poll that a visitor of the trial proposes, one organisation at a time. Real governors read a poll first. */
final class MadeUpGovernors {
    private static final Logger LOG = LoggerFactory.getLogger(MadeUpGovernors.class);
    private static final long PAUSE_SECONDS = 3;

    private final MadeUpTown town;

    MadeUpGovernors(MadeUpTown town) {
        this.town = town;
    }

    /** Goes on until the JVM ends. */
    void start() {
        Thread thread = new Thread(this::run, "made-up governors");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(PAUSE_SECONDS));
            try {
                giveNextConsents();
            } catch (RuntimeException e) {
                LOG.warn("the made-up governors could not consent to a poll, and try again", e);
            }
        }
    }

    /** One further consent for each poll that waits. */
    private void giveNextConsents() {
        for (Head head : town.ledger().query(new Unfinished("")).join()) {
            if (head.phase() == Phase.PROPOSED) {
                List<String> missing =
                        new ArrayList<>(town.query(new TermsOf(head.poll())).trustees());
                town.query(new SeatsOf(head.poll())).forEach(seat -> missing.remove(seat.organisation()));
                missing.stream().findFirst().ifPresent(next -> new PollDesk(town).consent(head.poll(), next));
            }
        }
    }
}
