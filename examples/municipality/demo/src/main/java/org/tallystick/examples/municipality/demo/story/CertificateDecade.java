package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.Subscription;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.model.Validator;
import org.tallystick.node.Setting;

/** Scenario: ten years of certificates, documents and anchors, month by month. */
public final class CertificateDecade {
    private static final Duration MONTH = Duration.ofHours(8_766).dividedBy(12);

    private final CertificateScene scene;
    private final DemoTown town;
    private final CertificatePlan plan;
    private final AnchorYears anchors;
    private final CertificateYears certificates;
    private final DocumentYears documents;
    private final ScenarioResults results = new ScenarioResults();

    private CertificateDecade(CertificateScene scene, AnchorYears anchors) {
        this.scene = scene;
        this.town = scene.town();
        this.plan = scene.plan();
        this.anchors = anchors;
        this.certificates = new CertificateYears(scene);
        this.documents = new DocumentYears(scene, anchors);
    }

    /**
     * Creates a network in a new directory, runs the scenario, and shuts down.
     *
     * @param reader gets a line for each event
     */
    public static ScenarioResults run(Path directory, CertificatePlan plan, Consumer<String> reader)
            throws IOException {
        Stopwatch duration = new Stopwatch();
        try (DemoTown town = new DemoTown(directory, plan.topology(), Set.of())) {
            Consumer<String> log = line -> reader.accept(
                    String.format(Locale.ROOT, "%5.0f s  %s  %s", duration.seconds(), town.today(), line));
            CertificateScene scene = new CertificateScene(town, plan, new Verdicts(), log);
            AnchorYears anchors = new AnchorYears(scene);
            town.enableAllGateways();
            for (String organisation : plan.topology().ids()) {
                town.set(organisation, Map.of(Setting.KEEP_BLOCKS.key(), Long.toString(Retention.MIN_BLOCKS)));
            }
            town.openWithout(plan.latecomers(), step -> {});
            log.accept("four validators run, and each keeps only its last " + Retention.MIN_BLOCKS + " blocks");
            ScenarioResults results = new CertificateDecade(scene, anchors).runAndCollectResults();
            results.note("duration_s", duration.seconds());
            return results;
        } catch (MalformedException e) {
            throw new IllegalStateException("the town returned malformed data: " + e.getMessage(), e);
        }
    }

    private ScenarioResults runAndCollectResults() throws IOException, MalformedException {
        PersonalDataSearch search = new PersonalDataSearch(personalData());
        AtomicLong searched = new AtomicLong();
        // Blocks are scanned as they are produced, because all nodes prune them.
        try (Subscription blocks = town.ledger().chain().subscribe(1, block -> {
            synchronized (search) {
                search.inBlock(block);
            }
            searched.set(block.height());
        })) {
            certificates.open();
            for (int month = 0; month < plan.months(); month++) {
                run(month);
            }
            results.note("months", plan.months());
            certificates.close(results);
            anchors.close(results);
            long head = checkNodes();
            documents.anchorAll();
            DemoWait.await("the search of all blocks", () -> searched.get() >= head);
            synchronized (search) {
                search.inStateAndMetrics(town);
            }
        }
        town.close();
        scene.log().accept("all nodes are stopped; a third party verifies every certificate and document");
        certificates.checkOffline(results);
        documents.checkOffline(results);
        scene.verdicts().report(results);
        search.inFiles(town.directory());
        results.mustBeZero(
                "personal_data_found",
                search.findings().values().stream().mapToLong(Long::longValue).sum());
        results.note("personal_data_places", search.findings());
        return results;
    }

    /** Includes each document's unsalted hash, since it would let a reader confirm a guess. */
    private TextSearch personalData() {
        List<Applicant> all = IntStream.range(0, Math.max(plan.certificates(), plan.documents()))
                .mapToObj(Applicant::new)
                .toList();
        TextSearch search = new TextSearch(Stream.concat(
                        DemoTown.CERTIFICATE_OFFICERS.stream(), all.stream().flatMap(Applicant::personalData))
                .toList());
        all.forEach(applicant -> search.add(applicant.lease().digest().toBytes()));
        boolean finds = search.count(all.get(0).address()) > 0
                && search.count(all.get(0).lease().digest().toBytes()) > 0;
        scene.verdicts().expect("the search finds planted data", true, finds);
        return search;
    }

    private void run(int month) throws MalformedException {
        anchors.startMonth(month);
        town.advance(MONTH);
        certificates.runMonth(month);
        documents.runMonth(month);
        triggerEvents(month);
        anchors.finishMonth();
        if (month == 1) {
            documents.anchorTheFirst();
        } else if (month % 12 == 11) {
            scene.log()
                    .accept(plan.dueBy(month, plan.certificates()) + " certificates and "
                            + plan.dueBy(month, plan.documents()) + " documents so far");
        }
    }

    private void triggerEvents(int month) throws MalformedException {
        if (month == plan.monthAt(25) || month == plan.monthAt(80)) {
            certificates.replaceKey();
        } else if (month == plan.monthAt(40)) {
            certificates.defineResidence("Bewijs van woonplaats");
        } else if (month == plan.monthAt(50)) {
            certificates.stealKey();
        } else if (month == plan.monthAt(50) + 1) {
            certificates.handleTheft();
        }
        for (int seat = 0; seat < plan.successors(); seat++) {
            if (month == plan.monthAt(60 + 10 * seat)) {
                String leaving = CertificatePlan.INITIAL_VALIDATORS.get(seat);
                town.replaceValidator(leaving, plan.latecomers().get(seat));
                scene.log().accept("the " + plan.latecomers().get(seat) + " validates in place of the " + leaving);
            }
        }
    }

    /** Returns the height that all nodes have reached. */
    private long checkNodes() {
        town.catchUp();
        BlockRef head = town.ledger().head();
        List<Ledger> nodes = town.running().stream().map(town::node).toList();
        nodes.forEach(node -> DemoWait.await("the last block", () -> node.head().height() >= head.height()));
        boolean rootsEqual = nodes.stream()
                .map(node -> node.chain()
                        .block(head.height())
                        .join()
                        .orElseThrow()
                        .block()
                        .header()
                        .stateRoot())
                .allMatch(head.stateRoot()::equals);
        List<Validator> present = town.ledger().config().validators().validators();
        long replaced = town.ledger().genesis().config().validators().validators().stream()
                .filter(first -> present.stream()
                        .noneMatch(now ->
                                now.key().equals(first.key()) || now.node().equals(first.node())))
                .count();
        long pruned = nodes.stream()
                .mapToLong(node -> Math.max(0, node.chain().firstRetained() - 1))
                .min()
                .orElseThrow();
        results.mustReach("validators_replaced", replaced, plan.successors());
        results.note("blocks", head.height());
        results.mustReach("blocks_that_no_node_keeps", pruned, head.height() > 4 * Retention.MIN_BLOCKS ? 1 : 0);
        results.check("roots_equal", rootsEqual, rootsEqual);
        return head.height();
    }
}
