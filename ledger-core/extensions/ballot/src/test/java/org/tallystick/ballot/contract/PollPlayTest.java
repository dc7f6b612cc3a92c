package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.HarnessPollQueries;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.ballot.internal.record.RecordAudit;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;

/**
 * Simulates polls with replays, corrupt ballots, out-of-order calls and emergency stops between the honest steps. The contract
 * may revert any of them, but must never fail, and must end with the count of the test's own model and a record that the
 * auditor accepts.
 */
@Tag("slow")
class PollPlayTest {
    private static final int VOTERS = 6;
    private static final int MOVES = 12;

    private final Map<Integer, Integer> firstChoices = new TreeMap<>();
    private final List<Call<?>> sent = new ArrayList<>();
    private Random random;
    private PollFixture poll;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void whateverComesBetweenTheResultIsThatOfTheFirstBallots(long seed) throws Exception {
        random = new Random(seed);
        PollDraft draft = new PollDraft();
        draft.voters = VOTERS;
        poll = new PollFixture(draft).reach(Phase.CEREMONY);
        while (poll.head().phase() == Phase.CEREMONY) {
            makeKey();
        }
        poll.reach(Phase.OPEN);
        for (int move = 0; move < MOVES; move++) {
            vote(random.nextInt(VOTERS + 1));
            disturb();
        }
        poll.close();
        int forger = 1 + random.nextInt(draft.trustees);
        Decrypt forged = new Decrypt(poll.id, forger, poll.decryption(forger, 1));
        PollReverts.assertReverts(PollFault.DECRYPTION, () -> poll.send(forger, forged));
        for (int move = 0; move < MOVES; move++) {
            disturb();
        }

        poll.count(IntStream.rangeClosed(1, draft.trustees)
                .filter(trustee -> trustee != forger)
                .boxed()
                .toList());

        List<Long> counts = IntStream.range(0, 3)
                .mapToObj(choice -> (long) Collections.frequency(firstChoices.values(), choice))
                .toList();
        assertThat(audit().counts()).contains(counts);
    }

    /** A random trustee takes its next step, in or out of turn. The first attempt may end in a complaint. */
    private void makeKey() throws ContractRevert {
        int trustee = 1 + random.nextInt(poll.draft.trustees);
        int attempt = poll.head().attempt();
        if (attempt == 1 && random.nextInt(20) == 0) {
            attempt(trustee, new Complain(poll.id, attempt, trustee, 1 + random.nextInt(poll.draft.trustees)));
            return;
        }
        for (Step step : List.of(Step.CERTIFICATE, Step.PROMISE, Step.POLYNOMIAL, Step.VERIFICATION_KEY)) {
            if (poll.harness.query(new MessagesOf(poll.id, attempt, step)).stream()
                    .noneMatch(message -> message.trustee() == trustee)) {
                attempt(trustee, poll.message(trustee, step));
                return;
            }
        }
    }

    /** Sends a valid ballot, sometimes preceded by a corrupt copy. The choices are blank, yes and no. */
    private void vote(int voter) throws ContractRevert {
        int choice = random.nextInt(3);
        Bytes ballot = choice == 0 ? poll.ballot(voter) : poll.ballot(voter, choice - 1);
        if (random.nextBoolean()) {
            byte[] corrupted = ballot.toArray();
            corrupted[random.nextInt(corrupted.length)] ^= (byte) (1 << random.nextInt(8));
            assertThat(attempt(1, new Cast(poll.id, Bytes.wrap(corrupted)))).isFalse();
        }
        boolean counts = voter < VOTERS && firstChoices.putIfAbsent(voter, choice) == null;
        assertThat(attempt(1, new Cast(poll.id, ballot))).isEqualTo(counts);
    }

    /** Nothing of this may change the state. */
    private void disturb() throws ContractRevert {
        Map<Bytes, Bytes> before = poll.harness.state();
        int trustee = 1 + random.nextInt(poll.draft.trustees);
        switch (random.nextInt(6)) {
            case 0 -> attempt(trustee, new Close(poll.id));
            case 1 -> attempt(trustee, new Announce(poll.id, List.of(1, 2, 3), List.of(0, firstChoices.size(), 0)));
            case 2 -> {
                PollReverts.stop(poll.harness, Duration.ofDays(9));
                poll.harness.advance(Duration.ofDays(9));
            }
            default -> attempt(trustee, sent.get(random.nextInt(sent.size())));
        }
        assertThat(poll.harness.state()).isEqualTo(before);
    }

    private boolean attempt(int trustee, Call<?> call) {
        sent.add(call);
        try {
            poll.send(trustee, call);
            return true;
        } catch (ContractRevert reverted) {
            return false;
        }
    }

    private RecordAudit audit() throws Exception {
        PollQueries queries = new HarnessPollQueries(poll.harness);
        Head head = poll.head();
        LedgerRecord record = new LedgerRecord(queries, queries.query(new OverviewOf(poll.id)));
        RecordAudit audit = RecordAudit.ofFirstBallots();
        for (ArchiveEntry entry : record.electionAndTrustees(head)) {
            audit.accept(entry);
        }
        audit.accept(ArchiveEntry.data(RecordJson.points(poll.draft.credentials())));
        while (record.events() <= head.lastEvent().orElseThrow().height()) {
            for (ArchiveEntry entry : record.next(head)) {
                audit.accept(entry);
            }
        }
        audit.finish();
        assertThat(audit.chain().last())
                .isEqualTo(head.lastEvent().orElseThrow().hash());
        return audit;
    }
}
