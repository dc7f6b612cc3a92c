package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsFlaw;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class PollTermsValidatorTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    /** Terms without a flaw, to be changed. */
    private static final class Form {
        String id = "Referendum2345";
        String name = "Brêge 🌉";
        String description = "";
        int min = 1;
        int max = 2;
        Optional<Amount> budget = Optional.empty();
        List<Option> options = List.of(option(0, "Yes", 0), option(0, "No", 0));
        Instant opens = NOW;
        Instant closes = NOW.plus(Duration.ofDays(366));
        int minTurnout = 20;
        int voters = PollRecords.MAX_VOTERS;
        int spares;
        List<String> trustees = List.of("a", "b", "c", "d");
        int threshold = 3;

        void check() throws ContractRevert {
            List<QuestionTerms> questions = List.of(new QuestionTerms("A bridge?", min, max, true, budget));
            CredentialList list = new CredentialList(voters + spares, spares, Hash.ZERO, Hash.ZERO);
            Poll.checkForm(
                    new Terms(
                            id,
                            "delft",
                            name,
                            description,
                            questions,
                            options,
                            opens,
                            closes,
                            minTurnout,
                            trustees,
                            threshold,
                            list),
                    NOW);
        }
    }

    private static Option option(int question, String text, long cost) {
        return new Option(question, text, Amount.of(cost));
    }

    private static void assertFlaw(TermsFlaw flaw, Consumer<Form> change) {
        Form form = new Form();
        change.accept(form);
        ContractRevert revert = assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(form::check)
                .actual();
        assertThat(revert.reason()).contains(new FlawedTerms(flaw));
    }

    @Test
    void termsAtTheBoundsPass() throws Exception {
        new Form().check();
    }

    @Test
    void anIdIsBase58() {
        for (String id : List.of("", "Referendum234", "Referendum2340", "../../etc/passwd", "1".repeat(33))) {
            assertFlaw(TermsFlaw.ID, form -> form.id = id);
        }
    }

    @Test
    void textsAreSingleLinesThatReadAsTheyAreStored() {
        assertFlaw(TermsFlaw.TEXT, form -> form.name = " ");
        assertFlaw(TermsFlaw.TEXT, form -> form.name = "" + (char) 0xa0 + (char) 0x2003);
        for (int character :
                List.of(0, 9, 10, 0x7f, 0x85, 0x61c, 0x200b, 0x200f, 0x2028, 0x202e, 0x2060, 0x2066, 0xfeff)) {
            String text = "a" + (char) character + "b";
            assertFlaw(TermsFlaw.TEXT, form -> form.name = text);
            assertFlaw(TermsFlaw.TEXT, form -> form.description = text);
            assertFlaw(TermsFlaw.TEXT, form -> form.options = List.of(option(0, "Yes", 0), option(0, text, 0)));
        }
    }

    @Test
    void optionsDifferAndBelongToAQuestion() {
        assertFlaw(TermsFlaw.OPTIONS, form -> form.options = List.of());
        for (Option second : List.of(option(0, "Yes", 0), option(1, "No", 0), option(-1, "No", 0))) {
            assertFlaw(TermsFlaw.OPTIONS, form -> form.options = List.of(option(0, "Yes", 0), second));
        }
        assertFlaw(TermsFlaw.TOO_LARGE, form -> form.options = Collections.nCopies(101, option(0, "Yes", 0)));
    }

    @Test
    void aQuestionCanBeAnswered() {
        assertFlaw(TermsFlaw.LIMITS, form -> form.min = -1);
        assertFlaw(TermsFlaw.LIMITS, form -> form.min = 3);
        assertFlaw(TermsFlaw.LIMITS, form -> form.max = 3);
        assertFlaw(TermsFlaw.LIMITS, form -> {
            form.min = 0;
            form.max = 0;
        });
    }

    @Test
    void eachCostFitsItsBudget() {
        List<Option> priced = List.of(option(0, "Park", 10), option(0, "Pool", 11));
        assertFlaw(TermsFlaw.BUDGET, form -> form.options = priced);
        assertFlaw(TermsFlaw.BUDGET, form -> form.budget = Optional.of(Amount.ZERO));
        assertFlaw(TermsFlaw.BUDGET, form -> {
            form.options = priced;
            form.budget = Optional.of(Amount.of(10));
        });
    }

    @Test
    void aPollEndsAfterItsStartAndWithinAYear() {
        assertFlaw(TermsFlaw.DATES, form -> form.opens = form.closes);
        assertFlaw(TermsFlaw.DATES, form -> form.closes = form.closes.plusMillis(1));
        assertFlaw(TermsFlaw.DATES, form -> {
            form.opens = NOW.minusSeconds(1);
            form.closes = NOW;
        });
    }

    @Test
    void theMinimumTurnoutCanBeReached() {
        assertFlaw(TermsFlaw.TURNOUT, form -> form.minTurnout = 0);
        assertFlaw(TermsFlaw.TURNOUT, form -> form.voters = 19);
        assertFlaw(TermsFlaw.TURNOUT, form -> form.voters = PollRecords.MAX_VOTERS + 1);
    }

    @Test
    void spareCodesAreBounded() {
        int max = CredentialList.maxSpares(PollRecords.MAX_VOTERS);
        assertThat(PollRecords.MAX_VOTERS + max).isEqualTo(PollRecords.MAX_CREDENTIALS);
        assertFlaw(TermsFlaw.TURNOUT, form -> form.spares = max + 1);
        assertFlaw(TermsFlaw.TURNOUT, form -> form.spares = -1);
    }

    @Test
    void neitherHalfOfTheTrusteesDecryptsNorIsOneIndispensable() {
        for (int threshold : List.of(-1, 0, 2, 4, 5)) {
            assertFlaw(TermsFlaw.TRUSTEES, form -> form.threshold = threshold);
        }
        assertFlaw(TermsFlaw.TRUSTEES, form -> form.trustees = List.of("a", "b", "c", "a"));
        assertFlaw(TermsFlaw.TRUSTEES, form -> form.trustees = List.of("a", "b", "c", ""));
    }

    @Test
    void noOrganisationIsSeveralTrusteesByPartsOfItsScope() {
        assertFlaw(TermsFlaw.TRUSTEES, form -> form.trustees = List.of("a", "a/b", "a/c", "d"));
        assertFlaw(TermsFlaw.TRUSTEES, form -> form.trustees = List.of("a/b", "a/c", "a/d", "e"));
    }
}
