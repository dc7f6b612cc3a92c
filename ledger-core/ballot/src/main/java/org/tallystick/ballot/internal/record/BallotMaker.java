package org.tallystick.ballot.internal.record;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.contracts.poll.Question;
import org.tallystick.contracts.poll.internal.Disjunction;
import org.tallystick.contracts.poll.internal.Election;
import org.tallystick.contracts.poll.internal.RecordJson;
import org.tallystick.contracts.poll.internal.SigmaProof;
import org.tallystick.contracts.poll.internal.Words;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.Bytes;

/**
 * Makes binary ballots for commands, demonstrations and tests; residents use the page. It does not take constant time, so it
 * belongs on the voter's own machine. Safe for several threads.
 */
public final class BallotMaker {
    private final Group group = Group.unmetered();
    private final Election election;
    private final Element key;
    private final Random random;

    /** What a ciphertext holds, and the random number that hides it. */
    private record Opening(long value, Scalar randomness) {}

    /** A maker with the platform's source of random numbers. */
    public BallotMaker(Election election) {
        this(election, JdkProvider.random());
    }

    /** A maker with another source. Only a {@link SecureRandom} keeps a vote secret. */
    public BallotMaker(Election election, Random random) {
        this.election = election;
        this.random = random;
        this.key = Words.publicKey(group, election.key())
                .orElseThrow(() -> new IllegalArgumentException("the election's key is no public key"));
    }

    /** The big-endian number of 64 bytes that, modulo the order, is the private key of a code with its dashes. */
    public static Bytes secretOf(String uuid, String code) {
        String prefix = "derive_credential|" + uuid + "|";
        return Words.join(List.of(
                RecordJson.hash(prefix + "0|" + code).toBytes(),
                RecordJson.hash(prefix + "1|" + code).toBytes()));
    }

    /** The public credential of a code. */
    public static Bytes credentialOf(String uuid, String code) {
        Group group = Group.unmetered();
        return group.encode(group.multiply(group.generator(), group.reduce(secretOf(uuid, code))));
    }

    /**
     * Makes a valid ballot.
     *
     * @param selected for each question the indexes of the selected options, from 0. None is a blank vote where that is allowed
     * @throws IllegalArgumentException if the questions do not allow this selection
     */
    public Bytes make(String code, List<List<Integer>> selected) {
        List<Question> questions = election.questions();
        if (selected.size() != questions.size()) {
            throw new IllegalArgumentException(
                    "the poll has " + questions.size() + " questions, not " + selected.size());
        }
        List<List<Integer>> values = new ArrayList<>();
        for (int i = 0; i < questions.size(); i++) {
            values.add(valuesOf(questions.get(i), selected.get(i), i + 1));
        }
        return encrypt(code, values);
    }

    private static List<Integer> valuesOf(Question question, List<Integer> selected, int number) {
        List<Integer> values = new ArrayList<>();
        for (int option = 0; option < question.options().size(); option++) {
            values.add(selected.contains(option) ? 1 : 0);
        }
        boolean isBlank = question.blank() && selected.isEmpty();
        boolean isInRange = selected.size() >= question.min() && selected.size() <= question.max();
        if (Collections.frequency(values, 1) != selected.size() || !(isBlank || isInRange)) {
            throw new IllegalArgumentException("question " + number + " takes " + question.min() + " to "
                    + question.max() + " different ones of its " + values.size() + " options");
        }
        if (question.blank()) {
            values.add(0, isBlank ? 1 : 0);
        }
        return values;
    }

    /**
     * Makes a signed ballot with any values. Where they break a rule, the proof of that rule is false.
     *
     * @param values for each question what each choice holds, the blank one first
     */
    public Bytes encrypt(String code, List<List<Integer>> values) {
        Bytes credential = credentialOf(election.uuid(), code);
        List<Bytes> words = new ArrayList<>(List.of(credential));
        for (int i = 0; i < values.size(); i++) {
            words.addAll(answer(credential, election.questions().get(i), values.get(i)));
        }
        words.add(Bytes.wrap(new byte[SigmaProof.WORDS * Words.SIZE]));
        return sign(code, Words.join(words));
    }

    /** Replaces the signature of a ballot whose scalars are canonical, and leaves the rest as it is. */
    public Bytes sign(String code, Bytes ballot) {
        String text = election.write(group, ballot).orElseThrow().signedText();
        Scalar nonce = randomScalar();
        Scalar challenge =
                SigmaProof.challenge(group, text, List.of(group.encode(group.multiply(group.generator(), nonce))));
        Scalar secret = group.reduce(secretOf(election.uuid(), code));
        SigmaProof signature = new SigmaProof(challenge, group.subtract(nonce, group.multiply(secret, challenge)));
        return Words.join(List.of(ballot.slice(0, ballot.size() - SigmaProof.WORDS * Words.SIZE), signature.toBytes()));
    }

    private List<Bytes> answer(Bytes credential, Question question, List<Integer> values) {
        List<Opening> openings = new ArrayList<>();
        values.forEach(value -> openings.add(new Opening(value, randomScalar())));
        Opening sum = new Opening(0, group.scalar(0));
        for (Opening option : openings.subList(question.blank() ? 1 : 0, openings.size())) {
            sum = new Opening(sum.value() + option.value(), group.add(sum.randomness(), option.randomness()));
        }
        openings.add(sum);

        List<Element> ciphertexts = new ArrayList<>();
        openings.forEach(
                opening -> ciphertexts.addAll(encryption(group.scalar(opening.value()), opening.randomness())));
        List<Bytes> points = group.encode(ciphertexts);
        List<Bytes> words = new ArrayList<>(points.subList(0, 2 * values.size()));
        for (Disjunction statement : Disjunction.of(election.fingerprint(), credential, question, points)) {
            prove(statement, openings).forEach(proof -> words.add(proof.toBytes()));
        }
        return words;
    }

    /** Simulates every branch, and then moves into a true one the challenge that the hash still lacks. */
    private List<SigmaProof> prove(Disjunction statement, List<Opening> openings) {
        List<SigmaProof> proofs = new ArrayList<>();
        List<Element> commitments = new ArrayList<>();
        Scalar challenges = group.scalar(0);
        int truth = 0;
        for (Disjunction.Branch branch : statement.branches()) {
            Opening opening = openings.get(branch.ciphertext());
            if (opening.value() == branch.value()) {
                truth = proofs.size();
            }
            SigmaProof proof = new SigmaProof(randomScalar(), randomScalar());
            commitments.addAll(encryption(
                    group.multiply(group.scalar(opening.value() - branch.value()), proof.challenge()),
                    group.add(proof.response(), group.multiply(opening.randomness(), proof.challenge()))));
            challenges = group.add(challenges, proof.challenge());
            proofs.add(proof);
        }
        Scalar hashed = SigmaProof.challenge(group, statement.prefix(), group.encode(commitments));
        Scalar lacking = group.subtract(hashed, challenges);
        Scalar randomness =
                openings.get(statement.branches().get(truth).ciphertext()).randomness();
        SigmaProof simulated = proofs.get(truth);
        proofs.set(
                truth,
                new SigmaProof(
                        group.add(simulated.challenge(), lacking),
                        group.subtract(simulated.response(), group.multiply(randomness, lacking))));
        return proofs;
    }

    private List<Element> encryption(Scalar value, Scalar randomness) {
        return List.of(
                group.multiply(group.generator(), randomness),
                group.combine(key, randomness, group.generator(), value));
    }

    private Scalar randomScalar() {
        byte[] wide = new byte[2 * Words.SIZE];
        random.nextBytes(wide);
        return group.reduce(Bytes.wrap(wide));
    }
}
