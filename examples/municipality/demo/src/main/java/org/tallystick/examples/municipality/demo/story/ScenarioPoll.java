package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.examples.municipality.demo.PollDesk.PollLetter;

/** An open poll with one question: its voters, their choices and an independent tally. Thread-safe. */
final class ScenarioPoll {
    private final String name;
    private final String id;
    private final Question question;
    private final List<PollLetter> letters;
    private final int voters;
    private final AtomicInteger cast = new AtomicInteger();
    private final AtomicLongArray votes;

    /**
     * @param name in the results
     * @param voters the holders of the first letters, who all vote
     */
    ScenarioPoll(String name, String id, Question question, List<PollLetter> letters, int voters) {
        this.name = name;
        this.id = id;
        this.question = question;
        this.letters = List.copyOf(letters);
        this.voters = voters;
        this.votes = new AtomicLongArray(question.options().size());
    }

    String name() {
        return name;
    }

    String id() {
        return id;
    }

    List<PollLetter> letters() {
        return letters;
    }

    int voters() {
        return voters;
    }

    /** Returns a voter's code, by zero-based index. */
    String codeOf(int voter) {
        return letters.get(voter).code();
    }

    /** Returns the code of a resident who does not vote. Accepts any non-negative number. */
    String unusedCode(int number) {
        return codeOf(voters + number % (letters.size() - voters));
    }

    /** The indexes of the options that a voter chooses. Deterministic. */
    List<Integer> choiceOf(int voter) {
        Random random = new Random(codeOf(voter).hashCode());
        List<Integer> options =
                new ArrayList<>(IntStream.range(0, votes.length()).boxed().toList());
        Collections.shuffle(options, random);
        return List.copyOf(options.subList(0, random.nextInt(question.min(), question.max() + 1)));
    }

    /** Records that a voter has received a ballot proof. */
    void count(int voter) {
        choiceOf(voter).forEach(votes::incrementAndGet);
        cast.incrementAndGet();
    }

    int cast() {
        return cast.get();
    }

    /** The expected vote count per option. */
    List<Long> expectedTally() {
        return IntStream.range(0, votes.length()).mapToObj(votes::get).toList();
    }
}
