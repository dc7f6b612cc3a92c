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
import org.tallystick.contracts.poll.Poll;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.Unfinished;
import org.tallystick.internal.runtime.ServiceTask;

/**
 * Takes one step for each poll that is unfinished or has left a seed. A poll that fails holds up no other.
 *
 * <p>Any organiser can propose polls, so those with the trustee's consent go first. While these have work, the others are read
 * only once in as many steps as there are polls.
 */
public final class TrusteeRound extends ServiceTask {
    private final Poll contract = new Poll();
    private final Map<String, PollDuty> duties = new ConcurrentSkipListMap<>();
    private final TrusteeLedger ledger;
    private final Path seeds;
    private int stepsSinceSurvey;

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
        List<PollDuty> served =
                duties.values().stream().filter(PollDuty::isServed).toList();
        boolean hasMoved = attemptEach(served);
        stepsSinceSurvey++;
        if (!hasMoved || stepsSinceSurvey >= duties.size()) {
            survey();
            hasMoved |= attemptEach(duties.values().stream()
                    .filter(duty -> !served.contains(duty))
                    .toList());
        }
        duties.values().removeIf(PollDuty::isOver);
        return hasMoved;
    }

    private static boolean attemptEach(List<PollDuty> some) throws InterruptedException {
        boolean hasMoved = false;
        for (PollDuty duty : some) {
            hasMoved |= duty.attempt();
        }
        return hasMoved;
    }

    private void survey() throws IOException, InterruptedException {
        List<String> polls = unfinished();
        polls.addAll(SeedFiles.pollsIn(seeds));
        duties.keySet().retainAll(new HashSet<>(polls));
        for (String poll : polls) {
            duties.computeIfAbsent(poll, id -> new PollDuty(ledger, contract, id, new SeedFiles(seeds, id)));
        }
        stepsSinceSurvey = 0;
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
