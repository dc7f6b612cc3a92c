package org.tallystick.examples.municipality.requests;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.model.Hash;

/**
 * The dossier of a question to an officer, or of the words of a complaint.
 *
 * @param from the dossier of a household or a shop
 * @param parent who asked; the other parent does not see it
 * @param complaint if there is one, an answer does not close the question
 */
public record Question(
        Hash from,
        Optional<Parent> parent,
        Instant at,
        String text,
        Optional<String> answer,
        Optional<Hash> complaint,
        boolean isOpen) {
    static final Index<Question> BY_SENDER = Index.of(Question.class, "sender", question -> List.of(question.from()));
    static final Index<Question> BY_OPEN = Index.of(
            Question.class,
            "open",
            question -> question.isOpen() ? List.of(question.complaint().isPresent()) : List.of());
    static final Kind<Question> KIND = Kind.of(Question.class).with(BY_SENDER).with(BY_OPEN);

    Question with(Optional<String> nextAnswer, boolean nextOpen) {
        return new Question(from, parent, at, text, nextAnswer, complaint, nextOpen);
    }
}
