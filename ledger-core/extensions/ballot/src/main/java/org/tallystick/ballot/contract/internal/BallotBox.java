package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Verifies the binary ballots of one poll. The caller checks the time, and that the credential is listed and unused.
 * Thread-safe if its group is.
 */
public final class BallotBox {
    /** Above this number of branches, it is cheaper to decode the sum of the options, which precomputes tables for it. */
    private static final int MAX_BRANCHES_WITHOUT_TABLES = 2;

    private final Group group;
    private final Election election;
    private final String fingerprint;
    private final Element key;

    /**
     * The outcome of a check.
     *
     * @param fault empty if the ballot has passed
     * @param tracker the hash of the ballot's JSON, if it has passed
     * @param ciphertexts alpha and beta of each choice, if the proofs have been checked and hold
     */
    public record Checked(Optional<PollFault> fault, Hash tracker, List<Element> ciphertexts) {
        private static Checked rejected(PollFault fault) {
            return new Checked(Optional.of(fault), Hash.ZERO, List.of());
        }
    }

    /**
     * Decodes the election's key, so reuse the instance for many ballots.
     *
     * @throws IllegalArgumentException if that is no public key
     */
    public BallotBox(Group group, Election election) {
        this.group = group;
        this.election = election;
        this.fingerprint = election.fingerprint();
        this.key = Words.publicKey(group, election.key())
                .orElseThrow(() -> new IllegalArgumentException("the election's key is no public key"));
    }

    /** Checks size, scalars, credential and signature. This cheap check shows that the ballot came from the code's owner. */
    public Checked checkSignature(Bytes ballot) {
        if (ballot.size() != Election.ballotSize(election.questions())) {
            return Checked.rejected(PollFault.MALFORMED);
        }
        Optional<Element> credential = Words.publicKey(group, Election.credential(ballot));
        if (credential.isEmpty()) {
            return Checked.rejected(PollFault.POINT);
        }
        Optional<Election.Written> canonical = election.write(group, ballot);
        if (canonical.isEmpty()) {
            return Checked.rejected(PollFault.SCALAR);
        }
        Election.Written written = canonical.orElseThrow();
        return written.signature().signs(group, credential.orElseThrow(), written.signedText())
                ? new Checked(Optional.empty(), written.tracker(), List.of())
                : Checked.rejected(PollFault.SIGNATURE);
    }

    /** Checks the signature, and then every point and proof. */
    public Checked check(Bytes ballot) {
        Checked signed = checkSignature(ballot);
        if (signed.fault().isPresent()) {
            return signed;
        }
        List<Element> ciphertexts = new ArrayList<>();
        int first = 1;
        for (Question question : election.questions()) {
            List<Bytes> words = Words.range(ballot, first, 2 * question.choices());
            Optional<List<Element>> decoded = Words.elements(group, words);
            if (decoded.isEmpty()) {
                return Checked.rejected(PollFault.POINT);
            }
            List<SigmaProof> proofs = SigmaProof.read(group, ballot, first + words.size(), Election.proofs(question))
                    .orElseThrow();
            Optional<PollFault> fault =
                    checkAnswer(Election.credential(ballot), question, words, decoded.orElseThrow(), proofs);
            if (fault.isPresent()) {
                return Checked.rejected(fault.orElseThrow());
            }
            ciphertexts.addAll(decoded.orElseThrow());
            first += Election.answerWords(question);
        }
        return new Checked(Optional.empty(), signed.tracker(), ciphertexts);
    }

    private Optional<PollFault> checkAnswer(
            Bytes credential, Question question, List<Bytes> words, List<Element> choices, List<SigmaProof> proofs) {
        List<Element> sum = sumOfOptions(question, choices);
        List<Bytes> sumWords = group.encode(sum);
        boolean needsTables = question.max() - question.min() + 1 > MAX_BRANCHES_WITHOUT_TABLES;
        List<Element> points = new ArrayList<>(choices);
        points.addAll(needsTables ? Words.elements(group, sumWords).orElseThrow() : sum);
        List<Bytes> pointWords = new ArrayList<>(words);
        pointWords.addAll(sumWords);

        List<Disjunction> statements = Disjunction.of(fingerprint, credential, question, pointWords);
        List<Bytes> commitments = group.encode(commitments(statements, points, proofs));
        int first = 0;
        for (Disjunction statement : statements) {
            int end = first + statement.branches().size();
            Scalar hashed = SigmaProof.challenge(group, statement.prefix(), commitments.subList(2 * first, 2 * end));
            if (!hashed.equals(sumOfChallenges(proofs.subList(first, end)))) {
                return Optional.of(statement.fault());
            }
            first = end;
        }
        return Optional.empty();
    }

    private List<Element> sumOfOptions(Question question, List<Element> choices) {
        Element alpha = group.identity();
        Element beta = group.identity();
        for (int choice = question.blank() ? 1 : 0; choice < question.choices(); choice++) {
            alpha = group.add(alpha, choices.get(2 * choice));
            beta = group.add(beta, choices.get(2 * choice + 1));
        }
        return List.of(alpha, beta);
    }

    /** For each branch A = g^response · alpha^challenge and B = key^response · (beta / g^value)^challenge. */
    private List<Element> commitments(List<Disjunction> statements, List<Element> points, List<SigmaProof> proofs) {
        List<Element> commitments = new ArrayList<>();
        int next = 0;
        for (Disjunction statement : statements) {
            for (Disjunction.Branch branch : statement.branches()) {
                Scalar challenge = proofs.get(next).challenge();
                Scalar response = proofs.get(next).response();
                next++;
                Element alpha = points.get(2 * branch.ciphertext());
                Element beta = points.get(2 * branch.ciphertext() + 1);
                commitments.add(group.combine(group.generator(), response, alpha, challenge));
                if (branch.value() == 0) {
                    commitments.add(group.combine(key, response, beta, challenge));
                } else {
                    Scalar shift = group.multiply(group.scalar(-branch.value()), challenge);
                    commitments.add(group.combine(key, response, beta, challenge, group.generator(), shift));
                }
            }
        }
        return commitments;
    }

    private Scalar sumOfChallenges(List<SigmaProof> proofs) {
        Scalar sum = proofs.get(0).challenge();
        for (SigmaProof proof : proofs.subList(1, proofs.size())) {
            sum = group.add(sum, proof.challenge());
        }
        return sum;
    }
}
