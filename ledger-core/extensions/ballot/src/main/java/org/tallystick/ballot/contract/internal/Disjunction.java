package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.model.Bytes;

/**
 * A disjunctive statement proved by an answer: at least one branch is true.
 *
 * @param fault the fault reported for an invalid proof
 * @param prefix the challenge prefix, hashed before the commitments
 */
public record Disjunction(PollFault fault, String prefix, List<Branch> branches) {
    /**
     * The statement that a ciphertext encrypts a given value.
     *
     * @param ciphertext the index of a choice; or the number of choices, for the sum of the options
     */
    public record Branch(int ciphertext, int value) {}

    /**
     * All statements of an answer, in the order of their proofs (specification, "Homomorphic answers").
     *
     * @param points alpha and beta of each choice, and then those of the sum of the options
     */
    public static List<Disjunction> of(String fingerprint, Bytes credential, Question question, List<Bytes> points) {
        String voter = fingerprint + "|" + credential.toHex() + "|";
        int sum = question.choices();
        List<Disjunction> statements = new ArrayList<>();
        for (int choice = 0; choice < sum; choice++) {
            statements.add(new Disjunction(
                    PollFault.CHOICE_PROOF,
                    "prove|" + voter + ciphertext(points, choice),
                    List.of(new Branch(choice, 0), new Branch(choice, 1))));
        }

        String answer = voter + Words.text(points.subList(0, 2 * sum)) + "|";
        List<Branch> allowed = new ArrayList<>();
        for (int selected = question.min(); selected <= question.max(); selected++) {
            allowed.add(new Branch(sum, selected));
        }
        if (question.blank()) {
            allowed.add(0, new Branch(0, 1));
            statements.add(new Disjunction(PollFault.OVERALL_PROOF, "bproof1|" + answer, allowed));
            statements.add(new Disjunction(
                    PollFault.BLANK_PROOF, "bproof0|" + answer, List.of(new Branch(0, 0), new Branch(sum, 0))));
        } else {
            statements.add(
                    new Disjunction(PollFault.OVERALL_PROOF, "prove|" + answer + ciphertext(points, sum), allowed));
        }
        return statements;
    }

    private static String ciphertext(List<Bytes> points, int index) {
        return Words.text(points.subList(2 * index, 2 * index + 2)) + "|";
    }
}
