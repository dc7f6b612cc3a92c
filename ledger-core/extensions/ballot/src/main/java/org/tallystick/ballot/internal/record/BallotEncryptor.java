package org.tallystick.ballot.internal.record;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.tallystick.ballot.contract.internal.Disjunction;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.ballot.internal.secret.SecretPoint;
import org.tallystick.ballot.internal.secret.SecretScalar;
import org.tallystick.contract.group.Group;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;

/**
 * Encrypts binary ballots for the CLI, demos and tests; residents use the voting page. After the selection is validated, no
 * branch or memory access depends on it, on the code or on randomness: {@link Group} sees only public values. Thread-safe.
 */
public final class BallotEncryptor {
    private final Group group = Group.unmetered();
    private final Election election;
    private final SecretPoint.Multiples key;
    private final Random random;

    /** The plaintext and randomness of a ciphertext. */
    private record Opening(int value, SecretScalar randomness) {}

    /** A proof that is not public yet. */
    private record Draft(SecretScalar challenge, SecretScalar response) {
        /** Adjusts the challenge while keeping the commitments. Requires the underlying secret. */
        Draft plus(SecretScalar lacking, SecretScalar secret) {
            return new Draft(challenge.plus(lacking), response.minus(secret.times(lacking)));
        }

        Bytes toBytes() {
            return Words.join(List.of(Bytes.wrap(challenge.toBytes()), Bytes.wrap(response.toBytes())));
        }
    }

    /** Uses the platform's source of randomness. */
    public BallotEncryptor(Election election) {
        this(election, JdkProvider.random());
    }

    /** Uses the given source of randomness. Only a {@link SecureRandom} keeps a vote secret. */
    public BallotEncryptor(Election election, Random random) {
        this.election = election;
        this.random = random;
        if (Words.publicKey(group, election.key()).isEmpty()) {
            throw new IllegalArgumentException("the election's key is no public key");
        }
        this.key = new SecretPoint.Multiples(SecretPoint.decode(election.key().toArray()));
    }

    /** Derives a 64-byte big-endian integer from a code (including dashes). Reduced modulo the order, it is the private key. */
    public static Bytes secretOf(String uuid, String code) {
        String prefix = "derive_credential|" + uuid + "|";
        return Words.join(List.of(
                RecordJson.hash(prefix + "0|" + code).toBytes(),
                RecordJson.hash(prefix + "1|" + code).toBytes()));
    }

    /** Derives the public credential from a code. */
    public static Bytes credentialOf(String uuid, String code) {
        return publicOf(keyOf(uuid, code));
    }

    private static SecretScalar keyOf(String uuid, String code) {
        return SecretScalar.reduce(secretOf(uuid, code).toArray());
    }

    private static Bytes publicOf(SecretScalar secret) {
        return Bytes.wrap(SecretPoint.generatorTimes(secret).encode());
    }

    /**
     * Creates a valid ballot.
     *
     * @param selected for each question the indexes of the selected options, from 0. None is a blank vote where that is allowed
     * @throws IllegalArgumentException if the questions do not allow this selection
     */
    public Bytes createBallot(String code, List<List<Integer>> selected) {
        List<Question> questions = election.questions();
        if (selected.size() != questions.size()) {
            throw new IllegalArgumentException(
                    "the poll has " + questions.size() + " questions, but the ballot answers " + selected.size());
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
     * Creates a signed ballot with arbitrary values. If they violate a constraint, its proof is invalid.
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
        SecretScalar nonce = randomScalar();
        Draft signature = new Draft(SecretScalar.ZERO, nonce)
                .plus(challenge(text, List.of(publicOf(nonce))), keyOf(election.uuid(), code));
        return Words.join(List.of(ballot.slice(0, ballot.size() - SigmaProof.WORDS * Words.SIZE), signature.toBytes()));
    }

    private List<Bytes> answer(Bytes credential, Question question, List<Integer> values) {
        List<Opening> openings = new ArrayList<>();
        values.forEach(value -> openings.add(new Opening(value, randomScalar())));
        Opening sum = new Opening(0, SecretScalar.ZERO);
        for (Opening option : openings.subList(question.blank() ? 1 : 0, openings.size())) {
            sum = new Opening(sum.value() + option.value(), sum.randomness().plus(option.randomness()));
        }
        openings.add(sum);

        List<Bytes> points = new ArrayList<>();
        openings.forEach(opening -> points.addAll(encryption(SecretScalar.of(opening.value()), opening.randomness())));
        List<Bytes> words = new ArrayList<>(points.subList(0, 2 * values.size()));
        for (Disjunction statement : Disjunction.of(election.fingerprint(), credential, question, points)) {
            words.addAll(prove(statement, openings));
        }
        return words;
    }

    /** Simulates every branch, then adds the remainder of the hash challenge to a true branch and zero to the others. */
    private List<Bytes> prove(Disjunction statement, List<Opening> openings) {
        List<Draft> drafts = new ArrayList<>();
        List<Bytes> commitments = new ArrayList<>();
        SecretScalar challenges = SecretScalar.ZERO;
        int truth = 0;
        for (Disjunction.Branch branch : statement.branches()) {
            Opening opening = openings.get(branch.ciphertext());
            truth += SecretScalar.equality(opening.value(), branch.value()) * (drafts.size() - truth);
            Draft draft = new Draft(randomScalar(), randomScalar());
            commitments.addAll(encryption(
                    SecretScalar.of(opening.value() - branch.value()).times(draft.challenge()),
                    draft.response().plus(opening.randomness().times(draft.challenge()))));
            challenges = challenges.plus(draft.challenge());
            drafts.add(draft);
        }
        SecretScalar lacking = challenge(statement.prefix(), commitments).minus(challenges);
        List<Bytes> proofs = new ArrayList<>();
        for (int place = 0; place < drafts.size(); place++) {
            Opening opening = openings.get(statement.branches().get(place).ciphertext());
            proofs.add(drafts.get(place)
                    .plus(lacking.ifEqual(place, truth), opening.randomness())
                    .toBytes());
        }
        return proofs;
    }

    private SecretScalar challenge(String prefix, List<Bytes> commitments) {
        return SecretScalar.reduce(
                SigmaProof.challenge(group, prefix, commitments).toBytes().toArray());
    }

    private List<Bytes> encryption(SecretScalar value, SecretScalar randomness) {
        SecretPoint beta = key.times(randomness).plus(SecretPoint.generatorTimes(value));
        return List.of(publicOf(randomness), Bytes.wrap(beta.encode()));
    }

    private SecretScalar randomScalar() {
        byte[] wide = new byte[2 * Words.SIZE];
        random.nextBytes(wide);
        return SecretScalar.reduce(wide);
    }
}
