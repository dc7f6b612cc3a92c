package org.tallystick.ballot.contract;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.ListCredentials;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.TallyOf;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Certify;
import org.tallystick.ballot.contract.TrusteeRecords.Commit;
import org.tallystick.ballot.contract.TrusteeRecords.Confirm;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.Endorse;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.ContractTestHarness;

/** One poll on a {@link ContractTestHarness}, which honest parties bring to any phase. Trustees count from 1, voters from 0. */
public final class PollFixture {
    public static final Office ORGANISER = new Office("officer", "town-1");

    public final ContractTestHarness harness;
    public final PollDraft draft;
    public final String id;
    public final Terms terms;

    /** An account without any role. */
    public final AccountId relay;

    private final Random random = new Random(1);
    private List<PlainTrustee> trustees = List.of();
    private final Map<Integer, Bytes> commitments = new HashMap<>();
    private int attemptOfTrustees;
    private long maxUnits;

    /** A referendum that is not proposed yet, on its own test harness. */
    public PollFixture() {
        this(new PollDraft());
    }

    public PollFixture(PollDraft draft) {
        this(new ContractTestHarness(new Poll()), draft);
        harness.grant(ORGANISER.account(), Poll.ORGANISER, ORGANISER.scope());
        harness.grant(ORGANISER.account(), Poll.SMALL_POLLS, AccessContract.EVERYWHERE);
        for (int trustee = 1; trustee <= draft.trustees; trustee++) {
            harness.grant(office(trustee).account(), Poll.TRUSTEE, PollDraft.organisation(trustee));
        }
    }

    /** Another poll on a test harness that has the roles. */
    public PollFixture(ContractTestHarness harness, PollDraft draft) {
        this.harness = harness;
        this.draft = draft;
        this.id = draft.id;
        this.terms = draft.terms(harness.now());
        this.relay = harness.account("relay");
    }

    public static Office office(int trustee) {
        return new Office("mayor", PollDraft.organisation(trustee));
    }

    public AccountId service(int trustee) {
        return harness.account("service of " + trustee);
    }

    public Head head() throws ContractRevert {
        return harness.query(new HeadOf(id)).orElseThrow();
    }

    /** Takes the honest steps from the present phase to one up to {@code OPEN}. */
    public PollFixture reach(Phase phase) throws ContractRevert {
        if (harness.query(new HeadOf(id)).isEmpty()) {
            harness.order(ORGANISER, new Propose(terms));
        }
        while (head().phase().compareTo(phase) < 0) {
            switch (head().phase()) {
                case PROPOSED -> consentAll();
                case CEREMONY -> all(Step.CERTIFICATE, Step.PROMISE, Step.POLYNOMIAL, Step.VERIFICATION_KEY);
                case KEYED -> listAndEndorse();
                default -> throw new IllegalArgumentException("from OPEN on, use vote, close and count");
            }
        }
        return this;
    }

    private void consentAll() throws ContractRevert {
        for (int trustee = 1; trustee <= draft.trustees; trustee++) {
            harness.order(office(trustee), consent(trustee));
        }
    }

    public Consent consent(int trustee) throws ContractRevert {
        return new Consent(id, head().terms(), PollDraft.organisation(trustee), service(trustee));
    }

    /** Uploads what is missing of the list. */
    public void list() throws ContractRevert {
        List<Batch> batches = Batch.chain(draft.credentials());
        while (head().listed() < terms.credentials().size()) {
            send(new ListCredentials(id, batches.get(head().listed() / PollRecords.BATCH_SIZE)));
        }
    }

    private void listAndEndorse() throws ContractRevert {
        list();
        for (int trustee = 1; head().phase() == Phase.KEYED; trustee++) {
            take(trustee, Step.ENDORSEMENT);
        }
    }

    /** Lets every trustee take these steps. */
    public void all(Step... steps) throws ContractRevert {
        for (Step step : steps) {
            for (int trustee = 1; trustee <= draft.trustees; trustee++) {
                take(trustee, step);
            }
        }
    }

    public void take(int trustee, Step step) throws ContractRevert {
        send(trustee, message(trustee, step));
    }

    /** What an honest trustee sends for a step of the present attempt. */
    public Call<Void> message(int trustee, Step step) throws ContractRevert {
        int attempt = head().attempt();
        return switch (step) {
            case CERTIFICATE ->
                new Certify(id, attempt, trustee, trustee(trustee).certificate());
            case PROMISE -> new Commit(id, attempt, trustee, Sha256.hash(commitments(trustee)));
            case POLYNOMIAL -> new Deal(id, attempt, trustee, commitments(trustee), shares(draft.trustees));
            case VERIFICATION_KEY ->
                new Confirm(id, attempt, trustee, trustee(trustee).verificationKey(share(trustee)));
            case ENDORSEMENT -> new Endorse(id, trustee, terms.credentials().hash());
            case DECRYPTION -> new Decrypt(id, trustee, decryption(trustee, 0));
        };
    }

    /** The contract cannot read shares, so these are only as long as real ones can be. */
    public static List<Bytes> shares(int count) {
        return Collections.nCopies(count, Bytes.wrap(new byte[TrusteeRecords.MAX_SHARE]));
    }

    /** The trustee with its seed for the present attempt. */
    public PlainTrustee trustee(int number) throws ContractRevert {
        int attempt = head().attempt();
        if (trustees.isEmpty() || attempt != attemptOfTrustees) {
            long seed = (long) id.hashCode() + attempt;
            trustees = IntStream.rangeClosed(1, draft.trustees)
                    .mapToObj(each -> new PlainTrustee(draft.trustees, draft.threshold, each, seed))
                    .toList();
            commitments.clear();
            attemptOfTrustees = attempt;
        }
        return trustees.get(number - 1);
    }

    public List<Bytes> certificates() {
        return trustees.stream().map(PlainTrustee::certificate).toList();
    }

    public Bytes commitments(int number) throws ContractRevert {
        PlainTrustee trustee = trustee(number);
        return commitments.computeIfAbsent(number, absent -> trustee.commitments(certificates(), trustee.points()));
    }

    public Scalar share(int number) throws ContractRevert {
        return trustee(number).share(trustees);
    }

    public Election election() throws ContractRevert {
        FixedElection fixed = harness.query(new ElectionOf(id)).orElseThrow();
        return new Election(id, Sha256.hash(fixed.json()), fixed.key(), terms.protocolQuestions());
    }

    public BallotEncryptor maker() throws ContractRevert {
        return new BallotEncryptor(election(), random);
    }

    /** A ballot that selects these options in every question. */
    public Bytes ballot(int voter, Integer... options) throws ContractRevert {
        return maker().createBallot(
                        PollDraft.code(voter),
                        Collections.nCopies(terms.questions().size(), List.of(options)));
    }

    public int vote(int voter, Integer... options) throws ContractRevert {
        return cast(ballot(voter, options));
    }

    public int cast(Bytes ballot) throws ContractRevert {
        return send(new Cast(id, ballot));
    }

    public Instant deadline() throws ContractRevert {
        return harness.query(new DeadlineOf(id, harness.now()));
    }

    /** Waits for the deadline, and ends the phase. */
    public void close() throws ContractRevert {
        if (harness.now().isBefore(deadline())) {
            harness.advanceTo(deadline());
        }
        send(new Close(id));
    }

    public Bytes tally() throws ContractRevert {
        return harness.query(new TallyOf(id)).orElseThrow();
    }

    /** See {@link PlainTrustee#decrypt}. */
    public Bytes decryption(int trustee, int error) throws ContractRevert {
        return trustee(trustee).decrypt(share(trustee), election(), tally(), error);
    }

    /** Lets a threshold of trustees decrypt, and announces the counts that they find. */
    public Result count(List<Integer> numbers) throws ContractRevert {
        List<Bytes> parts = new ArrayList<>();
        for (int trustee : numbers) {
            parts.add(decryption(trustee, 0));
            send(trustee, new Decrypt(id, trustee, parts.get(parts.size() - 1)));
        }
        Decryptions decryptions = new Decryptions(Group.unmetered(), election(), tally());
        List<Long> counts = decryptions
                .counts(decryptions.interpolate(numbers, parts), head().turnout())
                .orElseThrow();
        send(new Announce(id, numbers, counts.stream().map(Long::intValue).toList()));
        return head().result().orElseThrow();
    }

    /** Sends a call from the relay. */
    public <R> R send(Call<R> call) throws ContractRevert {
        return measured(harness.call(relay, call));
    }

    /** Sends a call from a trustee's service. */
    public <R> R send(int trustee, Call<R> call) throws ContractRevert {
        return measured(harness.call(service(trustee), call));
    }

    /** The resource units of the most expensive call so far. */
    public long maxUnits() {
        return maxUnits;
    }

    private <R> R measured(R queryResult) {
        maxUnits = Math.max(maxUnits, harness.receipt().resourcesUsed());
        return queryResult;
    }
}
