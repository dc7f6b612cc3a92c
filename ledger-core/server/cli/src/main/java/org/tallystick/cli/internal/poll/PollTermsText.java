package org.tallystick.cli.internal.poll;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.model.SafeText;

/** Formats a poll's terms as text. The organiser's text is quoted, so that it cannot spoof other options or terms. */
final class PollTermsText {
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9._-]+");

    private PollTermsText() {}

    /** Formats an organiser or trustee name. The contract accepts any line of text, so anything but a single word is quoted. */
    static String nameOf(String organisation) {
        return PLAIN_NAME.matcher(organisation).matches() ? organisation : SafeText.quote(organisation);
    }

    static String namesOf(List<String> organisations) {
        return organisations.stream().map(PollTermsText::nameOf).collect(Collectors.joining(", "));
    }

    /** Formats the questions, their numbered options and the dates for a voter. */
    static String forVoter(Terms terms) {
        StringJoiner text = new StringJoiner("\n")
                .add("Poll " + terms.poll() + " of " + nameOf(terms.organiser()) + ": " + SafeText.quote(terms.name()));
        if (!terms.description().isEmpty()) {
            text.add("Description: " + SafeText.quote(terms.description()));
        }
        for (int questionIndex = 0; questionIndex < terms.questions().size(); questionIndex++) {
            addQuestion(text, terms, questionIndex);
        }
        return text.add("")
                .add("Open from " + terms.opens() + " until " + terms.closes())
                .toString();
    }

    /** Formats all terms for the approver, including the checks that must be done manually. */
    static String of(Terms terms) {
        StringJoiner text = new StringJoiner("\n")
                .add(forVoter(terms))
                .add("Trustees: " + terms.threshold() + " of " + namesOf(terms.trustees()))
                .add("Minimum turnout: " + terms.minTurnout())
                .add("Voting codes: " + terms.credentials().size() + ", in the list "
                        + terms.credentials().hash())
                .add("CHECK that this is the number of people who may vote. Each code is a vote.");
        if (terms.credentials().spares() > 0) {
            text.add("That number includes " + terms.credentials().spares()
                    + " spare codes, which replace cancelled ones; "
                    + terms.credentials().voters() + " people may vote.");
        }
        if (terms.minTurnout() < PollRecords.DEFAULT_MIN_TURNOUT) {
            text.add("WARNING: with fewer than " + PollRecords.DEFAULT_MIN_TURNOUT
                    + " ballots the result may show how a person voted.");
        }
        return text.toString();
    }

    private static void addQuestion(StringJoiner text, Terms terms, int questionIndex) {
        QuestionTerms question = terms.questions().get(questionIndex);
        String number =
                question.min() == question.max() ? "" + question.max() : question.min() + " to " + question.max();
        text.add("")
                .add("Question " + (questionIndex + 1) + ": " + SafeText.quote(question.text()))
                .add("Choose " + number + (question.blank() ? ", or none for a blank vote" : "")
                        + question.budget()
                                .map(budget -> "; the budget is " + budget + " cents")
                                .orElse(""));
        List<Option> options = terms.optionsOf(questionIndex);
        for (int i = 0; i < options.size(); i++) {
            Option option = options.get(i);
            text.add("  " + (i + 1) + ") " + (question.budget().isPresent() ? option.cost() + " cents: " : "")
                    + SafeText.quote(option.text()));
        }
    }
}
