package org.tallystick.ballot.contract;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/** Terms that a test can change before it proposes them. At first a referendum with five codes, for three of four trustees. */
public final class PollDraft {
    public String id = "Referendum2345";
    public String organiser = PollFixture.ORGANISER.scope();
    public List<QuestionTerms> questions = List.of(new QuestionTerms("A bridge?", 1, 1, true, Optional.empty()));
    public List<Option> options = List.of(new Option(0, "Yes", Amount.ZERO), new Option(0, "No", Amount.ZERO));
    public String description = "About the \"bridge\" in Fryslân";
    public Duration opensAfter = Duration.ZERO;
    public int minTurnout = 2;
    public int trustees = 4;
    public int threshold = 3;
    public int voters = 5;

    /** How many of {@link #voters} are spare codes. */
    public int spares;

    /** Changes the sorted list, as a false registrar would before the terms are approved. */
    public UnaryOperator<List<Bytes>> listing = sorted -> sorted;

    /** The code of a voter, from 0. */
    public static String code(int voter) {
        return "code-of-" + voter;
    }

    /** The organisation of a trustee, from 1. */
    public static String organisation(int trustee) {
        return "town-" + trustee;
    }

    /** Replaces the questions with identical ones that have maximum-length texts and allow a blank vote and any number of options. */
    public PollDraft withLongQuestions(int count, int optionsOfEach) {
        questions = Collections.nCopies(
                count, new QuestionTerms("\"".repeat(300), 0, optionsOfEach, true, Optional.of(Amount.of(9))));
        options = IntStream.range(0, count * optionsOfEach)
                .mapToObj(option -> new Option(option / optionsOfEach, "\"".repeat(197) + (100 + option), Amount.of(1)))
                .toList();
        description = "\"".repeat(2_000);
        return this;
    }

    public Bytes credential(int voter) {
        return BallotEncryptor.credentialOf(id, code(voter));
    }

    public List<Bytes> credentials() {
        return listing.apply(
                IntStream.range(0, voters).mapToObj(this::credential).sorted().toList());
    }

    /** The terms of a poll that is open for a week. */
    public Terms terms(Instant now) {
        List<Bytes> listed = credentials();
        CredentialList list = new CredentialList(
                listed.size(),
                spares,
                RecordJson.hash(RecordJson.points(listed)),
                Batch.chain(listed).get(0).link());
        List<String> organisations = IntStream.rangeClosed(1, trustees)
                .mapToObj(PollDraft::organisation)
                .toList();
        Instant opens = now.plus(opensAfter);
        Instant closes = opens.plus(Duration.ofDays(7));
        return new Terms(
                id,
                organiser,
                "Bridge",
                description,
                questions,
                options,
                opens,
                closes,
                minTurnout,
                organisations,
                threshold,
                list);
    }
}
