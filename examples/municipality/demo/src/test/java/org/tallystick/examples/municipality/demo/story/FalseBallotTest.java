package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Deadline;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.internal.BallotBox;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.relay.VoterCodes;
import org.tallystick.contract.group.Group;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.demo.PollDesk.PollLetter;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class FalseBallotTest {
    private static final String ID = "7hGq2mXkP9sWvR";
    private static final Group GROUP = Group.unmetered();

    private final Overview rules = rules();
    private final BallotBox box = new BallotBox(GROUP, LedgerRecord.electionOf(rules));
    private final ScenarioPoll poll = new ScenarioPoll(
            "small",
            ID,
            rules.terms().protocolQuestions().get(0),
            IntStream.rangeClosed(1, 3).mapToObj(FalseBallotTest::letter).toList(),
            2);

    private static PollLetter letter(int number) {
        return new PollLetter("", "", Registrar.code(Sha256.hash(Bytes.utf8("code " + number))));
    }

    private static Overview rules() {
        Instant start = Instant.EPOCH;
        Terms terms = new Terms(
                ID,
                "town",
                "Square",
                "",
                List.of(new QuestionTerms("Which?", 1, 1, false, Optional.empty())),
                List.of(
                        new Option(0, "a", Amount.ZERO),
                        new Option(0, "b", Amount.ZERO),
                        new Option(0, "c", Amount.ZERO)),
                start,
                start,
                1,
                List.of(),
                3,
                new CredentialList(3, 0, Hash.ZERO, Hash.ZERO));
        Head head = new Head(
                ID,
                Hash.ZERO,
                Phase.OPEN,
                new Deadline(start, 0),
                1,
                3,
                0,
                Optional.empty(),
                Optional.empty(),
                Interventions.none());
        Bytes key = GROUP.encode(GROUP.multiply(GROUP.generator(), GROUP.scalar(7)));
        return new Overview(head, terms, Optional.of(new FixedElection(1, Bytes.utf8("{}"), key, start)));
    }

    private Bytes credentialOf(int voter) {
        return VoterCodes.credentialOf(ID, poll.codeOf(voter));
    }

    @ParameterizedTest
    @CsvSource({
        "CUT, MALFORMED, 2",
        "ALTERED, SIGNATURE, 2",
        "IMPERSONATING, SIGNATURE, 1",
        "TOO_MANY_CHOICES, OVERALL_PROOF, 2",
        "OTHER_KEY, CHOICE_PROOF, 2",
        "SECOND, , 0"
    })
    void aKindFailsOnlyTheCheckThatItIsMeantFor(FalseBallot kind, PollFault fault, int holder) {
        Bytes ballot = kind.generate(poll, rules, 0);

        assertThat(box.check(ballot).fault()).isEqualTo(Optional.ofNullable(fault));
        assertThat(Election.credential(ballot)).isEqualTo(credentialOf(holder));
    }

    @Test
    void noiseAndInventedCodesHaveTheRightLengthAndNoListedCredential() {
        Bytes unlisted = FalseBallot.UNLISTED.generate(poll, rules, 0);
        Bytes noise = FalseBallot.NOISE.generate(poll, rules, 0);

        assertThat(box.check(unlisted).fault()).isEmpty();
        assertThat(noise.size()).isEqualTo(unlisted.size());
        assertThat(List.of(Election.credential(unlisted), Election.credential(noise)))
                .doesNotContain(credentialOf(0), credentialOf(1), credentialOf(2));
    }
}
