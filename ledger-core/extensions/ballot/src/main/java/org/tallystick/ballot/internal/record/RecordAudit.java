package org.tallystick.ballot.internal.record;

import static org.tallystick.ballot.internal.record.RecordMessages.hash;
import static org.tallystick.ballot.internal.record.RecordMessages.member;
import static org.tallystick.ballot.internal.record.RecordRejected.require;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.FactorClaim;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.group.Group;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * Audits an election record file by file (specification, "Audit"). Not thread-safe, and unusable after an exception.
 *
 * <p>For each event it computes the step that a valid record has at that position, and requires exactly those bytes.
 */
public final class RecordAudit {
    /** The setup event has four data files; all other events have fewer. */
    private static final int MAX_UNUSED_FILES = 4;

    private static final int MAX_UNUSED_BYTES = 48 << 20;

    private final CheckQueue checks;
    private final ReplacedBallots replaced;
    private final Map<Hash, Bytes> unused = new HashMap<>();
    private final Map<Integer, Bytes> partials = new TreeMap<>();
    private Stage stage = Stage.EMPTY;
    private EventChain chain = EventChain.EMPTY;
    private boolean hasFailed;
    private Optional<Setup> setup = Optional.empty();
    private Optional<List<Long>> counts = Optional.empty();

    /** Supplies the JSON of a ballot replaced by a revote, or rejects the revote. */
    public interface ReplacedBallots {
        /** The file with this hash. */
        Bytes read(Hash tracker) throws IOException, RecordRejected;
    }

    private enum Stage {
        EMPTY,
        VOTING,
        ENDED,
        TALLIED,
        COUNTED
    }

    private record Setup(String name, Election election, TrusteeKeys trustees, Hash credentials, BallotAudit ballots) {}

    /**
     * Creates an audit that verifies up to {@code maxWaiting} ballots ahead on an executor. Read results only after
     * {@link #awaitChecks}.
     */
    public RecordAudit(Executor executor, int maxWaiting, ReplacedBallots replaced) {
        this.checks = new CheckQueue(executor, maxWaiting);
        this.replaced = replaced;
    }

    /**
     * Creates an audit that applies the ledger's rule that the first ballot is final. {@link #accept} verifies entries
     * synchronously.
     */
    public static RecordAudit ofFirstBallots() {
        return new RecordAudit(Runnable::run, 0, tracker -> {
            throw new RecordRejected(PollFault.REPLAY, "a credential votes a second time");
        });
    }

    /**
     * Processes the next file.
     *
     * @throws RecordRejected with the first fault of the record so far
     * @throws IOException if a replaced ballot cannot be read, or the thread is interrupted
     */
    public void accept(ArchiveEntry entry) throws RecordRejected, IOException {
        requireNotFailed();
        hasFailed = true;
        try {
            if (entry.isEvent()) {
                acceptEvent(entry.content());
            } else {
                bufferData(entry.content());
            }
        } catch (RecordRejected e) {
            checks.drain(); // an error in a pending ballot check comes first
            throw e;
        }
        hasFailed = false;
    }

    /** Waits for all checks. */
    public void awaitChecks() throws RecordRejected, IOException {
        checks.drain();
    }

    /** Waits for all checks and requires the record to end with an event. A result is optional. */
    public void finish() throws RecordRejected, IOException {
        requireNotFailed();
        awaitChecks();
        require(unused.isEmpty(), PollFault.ARCHIVE, "the record ends with data that no event names");
        require(stage != Stage.EMPTY, PollFault.ARCHIVE, "the record has no event");
    }

    private void requireNotFailed() {
        if (hasFailed) {
            throw new IllegalStateException("the audit has already failed");
        }
    }

    private void bufferData(Bytes data) throws RecordRejected {
        boolean isNew = unused.put(Sha256.hash(data), data) == null;
        require(isNew && unused.size() <= MAX_UNUSED_FILES, PollFault.ARCHIVE, "there is data that no event names");
        long bytes = unused.values().stream().mapToLong(Bytes::size).sum();
        require(bytes <= MAX_UNUSED_BYTES, PollFault.TOO_LARGE, "the data of an event has more than 48 MiB");
    }

    private void acceptEvent(Bytes json) throws RecordRejected, IOException {
        String location = "event " + chain.length();
        Event event = RecordMessages.read(location, json, Event::of);
        EventChain next = chain.step(event.type(), List.of(), event.payload()).chain();
        require(
                next.last().equals(Sha256.hash(json)),
                PollFault.CHAIN,
                location + " does not follow from the one before");
        if (stage == Stage.VOTING && event.type().equals("Ballot")) {
            acceptBallot(location, event);
        } else {
            checks.drain();
            EventChain.Step expected = expectedStep(location, event);
            require(
                    expected.chain().equals(next),
                    PollFault.MALFORMED,
                    location + " has data that is not in its canonical form");
            for (String data : expected.data()) {
                take(RecordJson.hash(data));
            }
        }
        require(unused.isEmpty(), PollFault.ARCHIVE, "there is data that " + location + " does not name");
        chain = next;
    }

    private record Event(String type, Optional<Hash> payload) {
        static Event of(JsonNode root) throws MalformedException {
            boolean hasPayload = root.members().containsKey("payload");
            return new Event(
                    member(root, "type").text(),
                    hasPayload ? Optional.of(hash(member(root, "payload"))) : Optional.empty());
        }

        Hash requirePayload() throws RecordRejected {
            return payload.orElseThrow(
                    () -> new RecordRejected(PollFault.MALFORMED, "an event " + type + " has no payload"));
        }
    }

    private void acceptBallot(String location, Event event) throws RecordRejected, IOException {
        BallotAudit ballots = setup().ballots();
        ballots.admit(event.requirePayload());
        Bytes json = take(event.requirePayload());
        checks.add(location, () -> ballots.check(json));
    }

    private EventChain.Step expectedStep(String location, Event event) throws RecordRejected, IOException {
        String type = event.type();
        if (stage == Stage.EMPTY && type.equals("Setup")) {
            stage = Stage.VOTING;
            return checkSetup(peek(event.requirePayload()));
        } else if (stage == Stage.VOTING && type.equals("EndBallots")) {
            stage = Stage.ENDED;
            return chain.endBallots();
        } else if (stage == Stage.ENDED && type.equals("EncryptedTally")) {
            stage = Stage.TALLIED;
            return checkTally(event.requirePayload());
        } else if (stage == Stage.TALLIED && type.equals("PartialDecryption")) {
            return checkDecryption(peek(event.requirePayload()));
        } else if (stage == Stage.TALLIED && type.equals("Result")) {
            stage = Stage.COUNTED;
            return checkResult(peek(event.requirePayload()));
        }
        throw new RecordRejected(
                PollFault.ORDER, location + " has the type " + SafeText.quote(type) + ", which is not allowed there");
    }

    private EventChain.Step checkSetup(Bytes payload) throws RecordRejected, IOException {
        Hash electionHash = hashIn(payload, "election");
        Hash trusteesHash = hashIn(payload, "trustees");
        Hash credentialsHash = hashIn(payload, "credentials");
        Bytes electionJson = take(electionHash);
        Election election = RecordMessages.election(electionJson);
        TrusteeKeys trustees = TrusteeKeys.check(take(trusteesHash));
        require(
                Words.publicKey(Group.unmetered(), election.key()).equals(Optional.of(trustees.publicKey())),
                PollFault.ELECTION_KEY,
                "the election's key is not the one that the trustees have made");
        Map<Bytes, Long> weights = CredentialWeights.check(take(credentialsHash), checks);
        BallotAudit ballots = new BallotAudit(election, weights, replaced);
        setup = Optional.of(new Setup(RecordMessages.name(electionJson), election, trustees, credentialsHash, ballots));
        return EventChain.setup(electionHash, trusteesHash, credentialsHash);
    }

    private EventChain.Step checkTally(Hash payload) throws RecordRejected {
        EventChain.Step step = chain.tally(
                RecordJson.tally(election().questions(), tally()),
                ballots(),
                setup().ballots().weight());
        require(
                RecordJson.hash(step.data().get(1)).equals(payload),
                PollFault.TALLY,
                "the encrypted tally is not the sum of the " + ballots() + " ballots that count");
        return step;
    }

    private EventChain.Step checkDecryption(Bytes payload) throws RecordRejected {
        int trustee = RecordMessages.read(
                "the payload", payload, root -> member(root, "owner").natural());
        Bytes partial = RecordMessages.decryption(peek(hashIn(payload, "payload")));
        require(
                trustee >= 1 && trustee <= trustees() && partials.put(trustee, partial) == null,
                PollFault.DECRYPTION,
                "trustee " + trustee + " does not exist, or decrypts a second time");
        require(
                decryptions().isProved(setup().trustees().verificationKey(trustee), partial),
                PollFault.DECRYPTION,
                "trustee " + trustee + " does not prove its partial decryption");
        return chain.decryption(trustee, decryptions().json(partial));
    }

    private EventChain.Step checkResult(Bytes payload) throws RecordRejected {
        List<Long> announced = RecordMessages.counts(payload);
        require(
                decryptions().yieldCounts(setup().trustees().weigh(decryptions(), partials), announced),
                PollFault.RESULT,
                "the partial decryptions do not give the announced counts");
        counts = Optional.of(List.copyOf(announced));
        return chain.result(RecordJson.result(election().questions(), announced));
    }

    private Decryptions decryptions() {
        return new Decryptions(Group.unmetered(), election(), tally());
    }

    private static Hash hashIn(Bytes payload, String name) throws RecordRejected {
        return RecordMessages.read("the payload", payload, root -> hash(member(root, name)));
    }

    private Bytes peek(Hash hash) throws RecordRejected {
        require(
                unused.containsKey(hash),
                PollFault.ARCHIVE,
                "the file " + hash.toHex() + " does not precede its event");
        return unused.get(hash);
    }

    private Bytes take(Hash hash) throws RecordRejected {
        Bytes data = peek(hash);
        unused.remove(hash);
        return data;
    }

    private Setup setup() {
        return setup.orElseThrow(() -> new IllegalStateException("the audit has not seen the setup"));
    }

    /** The events so far. */
    public EventChain chain() {
        return chain;
    }

    /** Returns the election. This and the following accessors are available once the setup is accepted. */
    public Election election() {
        return setup().election();
    }

    /** The election's name. */
    public String name() {
        return setup().name();
    }

    /** The number of trustees. */
    public int trustees() {
        return setup().trustees().size();
    }

    /** The number of trustee committees, all of which must decrypt. */
    public int committees() {
        return setup().trustees().committees();
    }

    /** The minimum number of trustees needed to decrypt. */
    public int threshold() {
        return setup().trustees().threshold();
    }

    /** The hash of the list of credentials. */
    public Hash credentialsHash() {
        return setup().credentials();
    }

    /** The number of listed credentials. */
    public int credentials() {
        return setup().ballots().credentials();
    }

    /** Whether any listed credential has a weight other than 1. */
    public boolean isWeighted() {
        return setup().ballots().isWeighted();
    }

    /** The number of tallied ballots. */
    public int ballots() {
        return setup().ballots().counted();
    }

    /** The number of ballots replaced by a revote. */
    public int replacedBallots() {
        return setup().ballots().cast() - ballots();
    }

    /** The encrypted tally as recomputed by the audit: alpha and beta for each choice. */
    public Bytes tally() {
        return setup().ballots().tally();
    }

    /** The encoded {@link FactorClaim} for each trustee that has decrypted. */
    public Map<Integer, Bytes> claims() {
        Map<Integer, Bytes> claims = new HashMap<>();
        partials.forEach((trustee, partial) -> claims.put(
                trustee,
                decryptions()
                        .claim(setup().trustees().verificationKey(trustee), partial)
                        .words()));
        return Map.copyOf(claims);
    }

    /** The count of each choice, once the result is accepted. */
    public Optional<List<Long>> counts() {
        return counts;
    }
}
