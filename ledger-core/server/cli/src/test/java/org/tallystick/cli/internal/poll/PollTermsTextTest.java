package org.tallystick.cli.internal.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class PollTermsTextTest {
    static Terms terms(String name, int minTurnout) {
        return new Terms(
                "Poll",
                "delft",
                name,
                "For the north",
                List.of(
                        new QuestionTerms("A bridge?", 1, 1, true, Optional.empty()),
                        new QuestionTerms("Which plans?", 0, 2, false, Optional.of(Amount.of(900)))),
                List.of(new Option(0, "Yes", Amount.ZERO), new Option(1, "Trees", Amount.of(500))),
                Instant.parse("2030-01-01T00:00:00Z"),
                Instant.parse("2030-02-01T00:00:00Z"),
                minTurnout,
                List.of("delft", "gouda", "leiden"),
                2,
                new CredentialList(300, 0, Hash.ZERO, Hash.ZERO));
    }

    @Test
    void showsEveryTerm() {
        assertThat(PollTermsText.of(terms("North", 20))).isEqualTo("""
                Poll Poll of delft: "North"
                Description: "For the north"

                Question 1: "A bridge?"
                Choose 1, or none for a blank vote
                  1) "Yes"

                Question 2: "Which plans?"
                Choose 0 to 2; the budget is 900 cents
                  1) 500 cents: "Trees"

                Open from 2030-01-01T00:00:00Z until 2030-02-01T00:00:00Z
                Trustees: 2 of delft, gouda, leiden
                Minimum turnout: 20
                Voting codes: 300, in the list %s
                CHECK that this is the number of people who may vote. Each code is a vote.""".formatted(Hash.ZERO));
    }

    @Test
    void warnsOfALowMinimumAndLetsNoTextForgeALine() {
        assertThat(PollTermsText.of(terms("North\nMinimum turnout: 500", 19)))
                .contains("WARNING: with fewer than 20 ballots")
                .doesNotContain("\nMinimum turnout: 500");
    }

    /** The contract accepts spaces, which can make a terminal wrap so that the following text starts a new line. */
    @Test
    void noPaddingPaintsAnOptionOrATerm() {
        String padded = "Yes" + " ".repeat(74) + "2) No";
        Terms plain = terms("North", 20);
        Terms painted = new Terms(
                "Poll",
                padded,
                padded,
                padded,
                List.of(new QuestionTerms(padded, 1, 1, true, Optional.empty())),
                List.of(new Option(0, padded, Amount.ZERO)),
                plain.opens(),
                plain.closes(),
                20,
                List.of("delft", "gouda, leiden", padded),
                2,
                plain.credentials());

        assertThat(PollTermsText.of(painted)).doesNotContain("   ").contains("2 of delft, \"gouda, leiden\", \"Yes");
    }
}
