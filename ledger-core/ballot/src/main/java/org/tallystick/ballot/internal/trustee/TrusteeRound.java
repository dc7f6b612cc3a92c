package org.tallystick.ballot.internal.trustee;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.tallystick.api.Metrics;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.Unfinished;
import org.tallystick.internal.runtime.ServiceTask;

/** Takes one step for each poll that is unfinished or has left a seed. A poll that fails holds up no other. */
public final class TrusteeRound extends ServiceTask {
    private final Poll contract = new Poll();
    private final Map<String, PollDuty> duties = new ConcurrentSkipListMap<>();
    private final TrusteeLedger ledger;
    private final Path seeds;

    public TrusteeRound(TrusteeLedger ledger, Path seeds) {
        super(ledger::now);
        this.ledger = ledger;
        this.seeds = seeds;
    }

    @Override
    protected boolean step() throws IOException, InterruptedException {
        if (!ledger.isReady()) {
            return false;
        }
        List<String> polls = unfinished();
        polls.addAll(SeedFiles.pollsIn(seeds));
        duties.keySet().retainAll(polls);
        for (String poll : polls) {
            duties.computeIfAbsent(poll, id -> new PollDuty(ledger, contract, id, new SeedFiles(seeds, id)));
        }
        boolean hasMoved = false;
        for (PollDuty duty : duties.values()) {
            hasMoved |= duty.attempt();
        }
        duties.values().removeIf(PollDuty::isOver);
        return hasMoved;
    }

    private List<String> unfinished() throws InterruptedException {
        List<String> polls = new ArrayList<>();
        List<Head> page;
        do {
            page = ledger.query(new Unfinished(polls.isEmpty() ? "" : polls.get(polls.size() - 1)));
            page.forEach(head -> polls.add(head.poll()));
        } while (page.size() == Poll.MAX_PAGE);
        return polls;
    }

    @Override
    protected String describe(String problem) {
        return "The trustee cannot list its polls: " + problem + ". It tries again.";
    }

    @Override
    public List<String> warnings(Instant now) {
        List<String> warnings = new ArrayList<>(super.warnings(now));
        duties.values().forEach(duty -> warnings.addAll(duty.warnings(now)));
        return warnings;
    }

    /** The figures of all polls together. For any thread. */
    public List<Metrics.Series> metrics() {
        return DutyFigures.series(duties.values().stream()
                .flatMap(duty -> duty.figures().stream())
                .toList());
    }
}
