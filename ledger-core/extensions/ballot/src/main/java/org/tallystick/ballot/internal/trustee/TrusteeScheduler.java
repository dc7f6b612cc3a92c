package org.tallystick.ballot.internal.trustee;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.tallystick.api.Metrics;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Unfinished;
import org.tallystick.internal.common.runtime.ServiceTask;

/**
 * Runs one step for each poll that is unfinished or has a leftover seed. A failing poll does not block the others.
 *
 * <p>Any organiser can propose polls, so those with the trustee's consent have priority. While they have work, the others are
 * scanned only once every n steps, where n is the number of polls.
 */
public final class TrusteeScheduler extends ServiceTask {
    private final Poll contract = new Poll();
    private final Map<String, TrusteePollTask> tasks = new ConcurrentSkipListMap<>();
    private final TrusteeLedger ledger;
    private final Path seeds;
    private int stepsSinceScan;

    public TrusteeScheduler(TrusteeLedger ledger, Path seeds) {
        super(ledger::hostTime);
        this.ledger = ledger;
        this.seeds = seeds;
    }

    @Override
    protected boolean step() throws IOException, InterruptedException {
        if (!ledger.isReady()) {
            return false;
        }
        List<TrusteePollTask> served =
                tasks.values().stream().filter(TrusteePollTask::isServed).toList();
        boolean hasMoved = attemptEach(served);
        stepsSinceScan++;
        if (!hasMoved || stepsSinceScan >= tasks.size()) {
            scanPolls();
            hasMoved |= attemptEach(tasks.values().stream()
                    .filter(task -> !served.contains(task))
                    .toList());
        }
        tasks.values().removeIf(TrusteePollTask::isOver);
        return hasMoved;
    }

    private static boolean attemptEach(List<TrusteePollTask> some) throws InterruptedException {
        boolean hasMoved = false;
        for (TrusteePollTask task : some) {
            hasMoved |= task.attempt();
        }
        return hasMoved;
    }

    private void scanPolls() throws IOException, InterruptedException {
        List<String> polls = unfinished();
        polls.addAll(SeedFiles.pollsIn(seeds));
        tasks.keySet().retainAll(new HashSet<>(polls));
        for (String poll : polls) {
            tasks.computeIfAbsent(poll, id -> new TrusteePollTask(ledger, contract, id, new SeedFiles(seeds, id)));
        }
        stepsSinceScan = 0;
    }

    private List<String> unfinished() throws InterruptedException {
        List<String> polls = new ArrayList<>();
        List<Head> page;
        do {
            page = ledger.query(new Unfinished(polls.isEmpty() ? "" : polls.get(polls.size() - 1)));
            page.forEach(head -> polls.add(head.poll()));
        } while (page.size() == PollRecords.MAX_PAGE);
        return polls;
    }

    @Override
    protected String describe(String problem) {
        return "The trustee cannot list its polls: " + problem + ". It will retry.";
    }

    @Override
    public List<String> warnings(Instant now) {
        List<String> warnings = new ArrayList<>(super.warnings(now));
        tasks.values().forEach(task -> warnings.addAll(task.warnings(now)));
        return warnings;
    }

    /** The aggregate metrics of all polls. Thread-safe. */
    public List<Metrics.Series> metrics() {
        return TrusteePollMetrics.series(
                tasks.values().stream().flatMap(task -> task.metrics().stream()).toList());
    }
}
