package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * What the ballots and decryptions of one poll are bound to, and the format of its ballots.
 *
 * <p>A binary ballot has the words of its JSON, in that order: the credential; for each question alpha and beta of each choice,
 * then the proofs; the signature. All ballots of a poll have one length.
 *
 * @param uuid the poll's id
 * @param hash the SHA-256 of the election's bytes as they are stored
 * @param key the encoded public key
 */
public record Election(String uuid, Hash hash, Bytes key, List<Question> questions) {
    /** Returns the election hash in the format used by ballots and proofs. */
    public String fingerprint() {
        return RecordJson.base64(hash);
    }

    /** The number of choices in all questions. */
    public static int choices(List<Question> questions) {
        return questions.stream().mapToInt(Question::choices).sum();
    }

    /** Returns the fixed size of a ballot in bytes. */
    public static int ballotSize(List<Question> questions) {
        int answers = questions.stream().mapToInt(Election::answerWords).sum();
        return (1 + answers + SigmaProof.WORDS) * Words.SIZE;
    }

    static int answerWords(Question question) {
        return 2 * question.choices() + SigmaProof.WORDS * proofs(question);
    }

    /** Counts the branches in all of an answer's disjunctions. */
    static int proofs(Question question) {
        int sums = question.max() - question.min() + 1;
        return 2 * question.choices() + sums + (question.blank() ? 3 : 0);
    }

    /** Extracts the encoded credential from a correctly sized ballot. */
    public static Bytes credential(Bytes ballot) {
        return Words.at(ballot, 0);
    }

    /** Extracts each choice's encoded alpha and beta from a correctly sized ballot. */
    public List<Bytes> ciphertexts(Bytes ballot) {
        List<Bytes> points = new ArrayList<>();
        int first = 1;
        for (Question question : questions) {
            points.addAll(Words.range(ballot, first, 2 * question.choices()));
            first += answerWords(question);
        }
        return points;
    }

    /**
     * A ballot as JSON.
     *
     * @param json the whole ballot
     * @param signedText the signature's challenge prefix, hashed before its commitment
     */
    public record Written(String json, String signedText, SigmaProof signature) {
        /** Returns the hash that a voter uses to look up the ballot. */
        public Hash tracker() {
            return RecordJson.hash(json);
        }
    }

    /** Encodes a correctly sized ballot as JSON, without verifying points or proofs. Empty if a scalar is not canonical. */
    public Optional<Written> write(Group group, Bytes ballot) {
        List<String> answers = new ArrayList<>();
        int first = 1;
        for (Question question : questions) {
            int points = 2 * question.choices();
            Optional<List<SigmaProof>> proofs = SigmaProof.read(group, ballot, first + points, proofs(question));
            if (proofs.isEmpty()) {
                return Optional.empty();
            }
            answers.add(answer(group, question, Words.range(ballot, first, points), proofs.orElseThrow()));
            first += answerWords(question);
        }
        String unsigned = "{\"election_uuid\":" + RecordJson.string(uuid) + ",\"election_hash\":\"" + fingerprint()
                + "\",\"credential\":" + RecordJson.point(credential(ballot)) + ",\"answers\":"
                + RecordJson.array(answers);
        String signed = RecordJson.base64(RecordJson.hash(unsigned + "}"));
        return SigmaProof.read(group, ballot, first)
                .map(signature -> new Written(
                        unsigned + ",\"signature\":{\"hash\":\"" + signed + "\",\"proof\":" + signature.json(group)
                                + "}}",
                        "sig|" + signed + "|",
                        signature));
    }

    private static String answer(Group group, Question question, List<Bytes> points, List<SigmaProof> proofs) {
        List<String> individual = new ArrayList<>();
        for (int choice = 0; choice < question.choices(); choice++) {
            individual.add(SigmaProof.json(group, proofs.subList(2 * choice, 2 * choice + 2)));
        }
        int overallEnd = proofs.size() - (question.blank() ? 2 : 0);
        String overall = SigmaProof.json(group, proofs.subList(2 * question.choices(), overallEnd));
        String blank = question.blank()
                ? ",\"blank_proof\":" + SigmaProof.json(group, proofs.subList(overallEnd, proofs.size()))
                : "";
        return "{\"choices\":" + RecordJson.array(RecordJson.ciphertexts(points)) + ",\"individual_proofs\":"
                + RecordJson.array(individual) + ",\"overall_proof\":" + overall + blank + "}";
    }
}
