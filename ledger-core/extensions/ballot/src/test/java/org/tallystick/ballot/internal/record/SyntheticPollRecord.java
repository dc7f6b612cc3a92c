package org.tallystick.ballot.internal.record;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.ballot.contract.PlainTrustee;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.EncryptedTally;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.model.Bytes;

/** Builds the record of a poll with two of three trustees, event by event. Each step can be given false data. */
public final class SyntheticPollRecord {
    public static final String UUID = "DemoVote234567";
    public static final List<Question> QUESTIONS = List.of(new Question("A bridge?", List.of("Yes", "No"), 1, 1, true));

    public final KeyCeremony ceremony = new KeyCeremony(Group.unmetered(), 3, 2);
    public final List<PlainTrustee> trustees = IntStream.rangeClosed(1, 3)
            .mapToObj(number -> new PlainTrustee(3, 2, number, 7))
            .toList();
    public final List<Bytes> certificates =
            trustees.stream().map(PlainTrustee::certificate).toList();
    public final List<Bytes> commitments = trustees.stream()
            .map(trustee -> trustee.commitments(certificates, trustee.points()))
            .toList();
    public final List<Bytes> keys = trustees.stream()
            .map(trustee -> trustee.verificationKey(trustee.share(trustees)))
            .toList();
    public final List<ArchiveEntry> entries = new ArrayList<>();

    private final Group group = Group.unmetered();
    private final Bytes key = group.encode(ceremony.publicKey(commitments));
    private final Random random = new Random(1);

    /** The three files of the setup, which a test may change before {@link #setup}. */
    public String electionJson = RecordJson.election(UUID, "Bridge", "", key, QUESTIONS);

    public String trusteesJson = ceremony.json(certificates, commitments, keys);
    public String credentialsJson = RecordJson.points(
            IntStream.range(0, 4).mapToObj(SyntheticPollRecord::credential).toList());

    public EventChain chain = EventChain.EMPTY;
    private Bytes tally = EncryptedTally.empty(group, QUESTIONS);

    public static String code(int voter) {
        return "code " + voter;
    }

    public static Bytes credential(int voter) {
        return BallotEncryptor.credentialOf(UUID, code(voter));
    }

    public Election election() {
        return new Election(UUID, RecordJson.hash(electionJson), key, QUESTIONS);
    }

    public SyntheticPollRecord setup() {
        Stream.of(electionJson, trusteesJson, credentialsJson)
                .map(ArchiveEntry::data)
                .forEach(entries::add);
        return add(EventChain.setup(
                RecordJson.hash(electionJson), RecordJson.hash(trusteesJson), RecordJson.hash(credentialsJson)));
    }

    public Bytes ballot(int voter, int option) {
        return new BallotEncryptor(election(), random).createBallot(code(voter), List.of(List.of(option)));
    }

    public String json(Bytes ballot) {
        return election().write(group, ballot).orElseThrow().json();
    }

    /** Casts a ballot, and adds it to the tally a number of times. */
    public SyntheticPollRecord vote(int voter, int option, int times) {
        Bytes ballot = ballot(voter, option);
        List<Element> ciphertexts =
                Words.elements(group, election().ciphertexts(ballot)).orElseThrow();
        for (int i = 0; i < times; i++) {
            tally = EncryptedTally.plus(group, tally, ciphertexts);
        }
        return cast(json(ballot));
    }

    public SyntheticPollRecord cast(String json) {
        entries.add(ArchiveEntry.data(json));
        return add(chain.ballot(RecordJson.hash(json)));
    }

    public SyntheticPollRecord close(int ballots, int weight) {
        add(chain.endBallots());
        return add(chain.tally(RecordJson.tally(QUESTIONS, tally), ballots, weight));
    }

    public Decryptions decryptions() {
        return new Decryptions(group, election(), tally);
    }

    /** The part of {@link #message} that a record has. */
    public Bytes decryption(int number, int error) {
        return message(number, error).slice(0, Election.choices(QUESTIONS) * Decryptions.WORDS * Words.SIZE);
    }

    /** See {@link PlainTrustee#decrypt}. */
    public Bytes message(int number, int error) {
        PlainTrustee trustee = trustees.get(number - 1);
        return trustee.decrypt(trustee.share(trustees), election(), tally, error);
    }

    public SyntheticPollRecord decrypt(int... numbers) {
        for (int trustee : numbers) {
            add(chain.decryption(trustee, decryptions().json(decryption(trustee, 0))));
        }
        return this;
    }

    public SyntheticPollRecord announce(long blank, long yes, long no) {
        return add(chain.result(RecordJson.result(QUESTIONS, List.of(blank, yes, no))));
    }

    public SyntheticPollRecord add(EventChain.Step step) {
        entries.addAll(ArchiveEntry.of(step));
        chain = step.chain();
        return this;
    }

    public byte[] archive() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ArchiveWriter writer = new ArchiveWriter(out, Instant.ofEpochSecond(1_790_000_000));
        for (ArchiveEntry entry : entries) {
            writer.write(entry);
        }
        return out.toByteArray();
    }
}
