package org.tallystick.examples.municipality.polls;

import java.time.Instant;
import java.util.List;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/**
 * The poll terms that an officer defines, excluding trustees and voters.
 *
 * @param options the options of all questions, in order; costs and budgets are in cents
 */
public record PollOutline(
        @MaxBytes(200) String name,
        @MaxBytes(2_000) String description,
        @MaxItems(TrusteeRecords.MAX_QUESTIONS) List<QuestionTerms> questions,
        @MaxItems(TrusteeRecords.MAX_OPTIONS) List<Option> options,
        Instant opens,
        Instant closes,
        int minTurnout) {

    static PollOutline of(Terms terms) {
        return new PollOutline(
                terms.name(),
                terms.description(),
                terms.questions(),
                terms.options(),
                terms.opens(),
                terms.closes(),
                terms.minTurnout());
    }

    /** Returns a copy with each text reduced to one line and stripped of invisible characters. */
    PollOutline cleaned() {
        List<QuestionTerms> asked = questions.stream()
                .map(question -> new QuestionTerms(
                        TypedText.clean(question.text()),
                        question.min(),
                        question.max(),
                        question.blank(),
                        question.budget()))
                .toList();
        List<Option> offered = options.stream()
                .map(option -> new Option(option.question(), TypedText.clean(option.text()), option.cost()))
                .toList();
        return new PollOutline(
                TypedText.clean(name), TypedText.clean(description), asked, offered, opens, closes, minTurnout);
    }

    Terms terms(String poll, String organiser, List<String> trustees, CredentialList credentials) {
        return new Terms(
                poll,
                organiser,
                name,
                description,
                questions,
                options,
                opens,
                closes,
                minTurnout,
                trustees,
                thresholdOf(trustees.size()),
                credentials);
    }

    /** More than two thirds (3 of 4, 5 of 7) but never all, so that a poll survives one lost seed. */
    static int thresholdOf(int trustees) {
        return Math.min(trustees - 1, 2 * trustees / 3 + 1);
    }
}
