package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.anchor.AnchorVerifier.Continuity;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Anchors.Anchor;
import org.tallystick.anchor.witness.FakeTimeStampAuthority.Behaviour;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.demo.DemoAnchoring;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.model.Hash;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;

/** Simulates scheduled anchoring while the time-stamp authority intermittently fails or returns false responses. Not thread-safe. */
final class AnchorYears {
    private static final List<Behaviour> FAULTS = Stream.of(Behaviour.values())
            .filter(behaviour -> behaviour != Behaviour.HONEST)
            .toList();

    /** Leaves enough time for a renewal after the longest outage. */
    private static final int MIN_CERTIFICATE_DAYS = 220;

    private static final Duration REAL_PAUSE = Duration.ofMillis(500);
    private static final Duration SKIPPED_PAUSE = Duration.ofMinutes(2);

    private final CertificateScene scene;
    private final DemoTown town;
    private final DemoAnchoring anchoring;

    /** By height: when the scenario first saw a receipt covering all blocks up to it. */
    private final TreeMap<Long, Instant> seenWitnessed = new TreeMap<>();

    private Behaviour behaviour = Behaviour.HONEST;
    private long lastMonthsHead;
    private int outages;
    private long blocksInOutages;

    /** Must be called before the town opens. */
    AnchorYears(CertificateScene scene) throws IOException {
        this.scene = scene;
        this.town = scene.town();
        Duration certificateLife =
                Duration.ofDays(Math.max(MIN_CERTIFICATE_DAYS, scene.plan().days(20)));
        this.anchoring = town.anchorEvery(Duration.ofDays(1), certificateLife);
    }

    /** Returns a verifier that trusts the authority's root and requires both of the town's checkpoint signatures. */
    AnchorVerifier verifier() {
        return AnchorVerifier.trusting(anchoring.authority().trust()).signedBy(anchoring.verifierKeys());
    }

    /** Returns an upper bound on the time of a block's earliest anchor. */
    Instant witnessedBy(long height) {
        return seenWitnessed.ceilingEntry(height).getValue();
    }

    /** Each tenth of the scenario ends with a different kind of outage, lasting three months in a ten-year run. */
    static Behaviour behaviourIn(int month, CertificatePlan plan) {
        int period = Math.max(3, plan.monthAt(10));
        int length = Math.max(1, period / 4);
        return month % period < period - length ? Behaviour.HONEST : FAULTS.get(month / period % FAULTS.size());
    }

    /** Must be called before the clock advances to the month. */
    void startMonth(int month) {
        Behaviour next = behaviourIn(month, scene.plan());
        if (next != behaviour && next != Behaviour.HONEST) {
            outages++;
            scene.log().accept("the authority is " + next);
        }
        behave(next);
    }

    private void behave(Behaviour next) {
        behaviour = next;
        anchoring.authority().setBehaviour(next);
        town.catchUp();
        lastMonthsHead = town.ledger().head().height();
    }

    /** Last month's blocks must be witnessed by now, or the health check must report why not. The first outage includes a restart. */
    void finishMonth() {
        if (behaviour == Behaviour.HONEST) {
            await(
                    "a receipt for block " + lastMonthsHead,
                    () -> !town.ledger()
                            .query(new Anchors.Covering(lastMonthsHead, Optional.empty()))
                            .join()
                            .isEmpty());
            seenWitnessed.put(lastMonthsHead, town.now());
            await("health without a warning of anchors", () -> !warns());
            return;
        }
        await("a warning in the town's health", this::warns);
        if (blocksInOutages == 0) {
            town.start(DemoTown.TOWN);
            town.awaitServing(DemoTown.TOWN);
            scene.log().accept("the town's node is restarted while an anchor waits");
        }
        blocksInOutages += town.node(DemoTown.TOWN).head().height() - lastMonthsHead;
    }

    private boolean warns() {
        return town.node(DemoTown.TOWN).health().findings(Health.Cause.NOTICE).stream()
                .anyMatch(notice -> notice.text().contains(DemoAnchoring.AUTHORITY));
    }

    /** Waits without operator intervention. The clock only skips the service's backoff. */
    private void await(String what, BooleanSupplier condition) {
        AtomicLong lastSkip = new AtomicLong(System.nanoTime());
        DemoWait.await(what, () -> {
            if (System.nanoTime() - lastSkip.get() > REAL_PAUSE.toNanos()) {
                town.advance(SKIPPED_PAUSE);
                lastSkip.set(System.nanoTime());
            }
            return condition.getAsBoolean();
        });
    }

    /** Advances two more days so that everything is anchored, then counts and verifies the on-chain records. */
    void close(ScenarioResults results) throws MalformedException {
        for (int day = 0; day < 2; day++) {
            behave(Behaviour.HONEST);
            town.advance(Duration.ofHours(25));
            town.ledger()
                    .account(town.governorKey(DemoTown.FOUNDATION))
                    .callForOutcome(new CertificateRecords.Refresh())
                    .join();
            finishMonth();
        }
        Ledger ledger = town.ledger();
        List<Anchor> anchors = LongStream.rangeClosed(1, lastMonthsHead)
                .mapToObj(size -> ledger.query(new Anchors.AnchorOf(size)).join())
                .flatMap(Optional::stream)
                .toList();
        long lost = anchors.stream().filter(anchor -> anchor.receipts() == 0).count();
        results.mustReach("anchors", anchors.size() - lost, scene.plan().months() / 2);
        results.mustBeZero("anchors_lost", lost);
        results.mustReach("renewals", checkStamps(ledger), 1);
        results.mustReach("outages", outages, 1);
        results.mustReach("blocks_in_outages", blocksInOutages, outages);
        compareHistory(anchors.get(0));
    }

    /** Checks that no false time stamp reached the ledger. Returns the number of renewals. */
    private long checkStamps(Ledger ledger) throws MalformedException {
        long renewals = 0;
        long count = ledger.query(new Anchors.EntryCount()).join();
        for (long number = 0; number < count; number++) {
            Anchors.Entry entry =
                    ledger.query(new Anchors.EntryOf(number)).join().orElseThrow();
            if (entry.anchor().isEmpty()) {
                renewals++;
                continue;
            }
            Anchor anchor = ledger.query(new Anchors.AnchorOf(entry.anchor().get()))
                    .join()
                    .orElseThrow();
            Hash digest = SignedNote.parse(anchor.note()).digest();
            WitnessTrust.Finding finding = anchoring
                    .authority()
                    .trust()
                    .check(entry.stamp().kind(), entry.stamp().evidence(), digest);
            boolean isTrue = finding instanceof WitnessTrust.Confirmed confirmed
                    && confirmed.time().isAfter(anchor.at().minus(SKIPPED_PAUSE));
            scene.verdicts().expect("receipt on the ledger is true", true, isTrue);
        }
        return renewals;
    }

    private void compareHistory(Anchor first) throws MalformedException {
        HistoryHead then = HistoryHead.parse(SignedNote.parse(first.note()).text());
        Proof now =
                town.ledger().prove(ProofRequest.history(then.size())).join().resultOrThrow();
        HistoryHead other = new HistoryHead(
                then.chainId(), then.size(), Sha256.hash(then.root().toBytes()));
        scene.verdicts()
                .expect(
                        "present history is proven",
                        true,
                        scene.lightClient().acceptingUnlinkedHistory().verify(now)
                                instanceof VerificationResult.Verified);
        scene.verdicts().expect("history of the first anchor", Continuity.EXTENDED, AnchorVerifier.compare(then, now));
        scene.verdicts().expect("anchor of another history", Continuity.DIFFERS, AnchorVerifier.compare(other, now));
    }
}
