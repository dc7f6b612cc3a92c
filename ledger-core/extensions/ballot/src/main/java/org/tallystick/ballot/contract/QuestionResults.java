package org.tallystick.ballot.contract;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.model.Amount;

/** Converts verified counts into per-question results. */
final class QuestionResults {
    private QuestionResults() {}

    /** Computes the results from per-choice counts in ballot order. */
    static List<QuestionResult> of(Terms terms, List<Integer> counts) {
        List<QuestionResult> results = new ArrayList<>();
        int next = 0;
        for (QuestionTerms question : terms.questions()) {
            List<Option> options = terms.optionsOf(results.size());
            int blank = question.blank() ? counts.get(next) : 0;
            int first = question.blank() ? next + 1 : next;
            next = first + options.size();
            List<Integer> votes = List.copyOf(counts.subList(first, next));
            List<Integer> winners = question.budget()
                    .map(budget -> winners(options, votes, budget))
                    .orElse(List.of());
            results.add(new QuestionResult(blank, votes, winners));
        }
        return results;
    }

    /**
     * Selects options in descending order of votes, skipping those that exceed the remaining budget. Ties go to the cheaper
     * option, then to the earlier one. An option without votes never wins.
     */
    private static List<Integer> winners(List<Option> options, List<Integer> votes, Amount budget) {
        List<Integer> ranking = new ArrayList<>();
        for (int place = 0; place < options.size(); place++) {
            ranking.add(place);
        }
        ranking.sort(Comparator.comparing((Integer place) -> -votes.get(place))
                .thenComparing(place -> options.get(place).cost())
                .thenComparing(place -> place));
        List<Integer> winners = new ArrayList<>();
        Amount left = budget;
        for (int place : ranking) {
            Amount cost = options.get(place).cost();
            if (votes.get(place) > 0 && cost.compareTo(left) <= 0) {
                winners.add(place);
                left = left.minus(cost);
            }
        }
        return winners;
    }
}
