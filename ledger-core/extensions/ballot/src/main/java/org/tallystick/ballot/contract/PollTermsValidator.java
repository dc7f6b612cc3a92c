package org.tallystick.ballot.contract;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsFlaw;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Amount;

/** Stateless validation of a poll's terms. */
final class PollTermsValidator {
    private static final String BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final String SPACES =
            " \u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000";
    private static final int MIN_ID = 14;
    private static final int MAX_DAYS = 366;

    private PollTermsValidator() {}

    static void check(Terms terms, Instant now) throws ContractRevert {
        require(isId(terms.poll()), TermsFlaw.ID);
        require(isText(terms.organiser()) && isText(terms.name()) && isLine(terms.description()), TermsFlaw.TEXT);
        checkOrderOfOptions(terms);
        for (int place = 0; place < terms.questions().size(); place++) {
            checkQuestion(terms.questions().get(place), terms.optionsOf(place));
        }
        Instant closes = terms.closes();
        require(closes.isAfter(terms.opens()) && closes.isAfter(now), TermsFlaw.DATES);
        require(!closes.isAfter(now.plus(Duration.ofDays(MAX_DAYS))), TermsFlaw.DATES);
        int voters = terms.credentials().voters();
        int spares = terms.credentials().spares();
        require(spares >= 0 && spares <= terms.credentials().size(), TermsFlaw.TURNOUT);
        require(spares <= CredentialList.maxSpares(voters), TermsFlaw.TURNOUT);
        require(
                terms.minTurnout() >= 1 && terms.minTurnout() <= voters && voters <= PollRecords.MAX_VOTERS,
                TermsFlaw.TURNOUT);
        checkTrustees(terms.trustees(), terms.threshold());
    }

    private static void checkOrderOfOptions(Terms terms) throws ContractRevert {
        int questions = terms.questions().size();
        require(questions >= 1, TermsFlaw.OPTIONS);
        require(
                questions <= TrusteeRecords.MAX_QUESTIONS && terms.options().size() <= TrusteeRecords.MAX_OPTIONS,
                TermsFlaw.TOO_LARGE);
        int previous = 0;
        for (Option option : terms.options()) {
            require(option.question() >= previous && option.question() < questions, TermsFlaw.OPTIONS);
            previous = option.question();
        }
    }

    private static void checkQuestion(QuestionTerms question, List<Option> options) throws ContractRevert {
        List<String> texts = options.stream().map(Option::text).toList();
        require(isText(question.text()) && texts.stream().allMatch(PollTermsValidator::isText), TermsFlaw.TEXT);
        require(!texts.isEmpty() && areDistinct(texts), TermsFlaw.OPTIONS);
        require(question.min() >= 0 && question.min() <= question.max(), TermsFlaw.LIMITS);
        require(question.max() >= 1 && question.max() <= options.size(), TermsFlaw.LIMITS);
        require(!question.budget().equals(Optional.of(Amount.ZERO)), TermsFlaw.BUDGET);
        Amount budget = question.budget().orElse(Amount.ZERO);
        require(options.stream().allMatch(option -> option.cost().compareTo(budget) <= 0), TermsFlaw.BUDGET);
    }

    /** A minority must not be able to decrypt, and decryption must not depend on any single trustee. */
    private static void checkTrustees(List<String> trustees, int threshold) throws ContractRevert {
        require(trustees.size() <= TrusteeRecords.MAX_TRUSTEES && areDistinct(trustees), TermsFlaw.TRUSTEES);
        require(trustees.stream().allMatch(PollTermsValidator::isOrganisation), TermsFlaw.TRUSTEES);
        require(threshold > trustees.size() / 2 && threshold < trustees.size(), TermsFlaw.TRUSTEES);
    }

    /** A role covers all its sub-scopes, so allowing '/' would let one office consent as any number of trustees. */
    private static boolean isOrganisation(String name) {
        return isText(name) && name.indexOf('/') < 0;
    }

    private static boolean areDistinct(List<String> texts) {
        return new TreeSet<>(texts).size() == texts.size();
    }

    private static boolean isId(String id) {
        for (int place = 0; place < id.length(); place++) {
            if (BASE58.indexOf(id.charAt(place)) < 0) {
                return false;
            }
        }
        return id.length() >= MIN_ID && id.length() <= TrusteeRecords.MAX_ID;
    }

    static boolean isText(String text) {
        for (int place = 0; place < text.length(); place++) {
            if (SPACES.indexOf(text.charAt(place)) < 0) {
                return isLine(text);
            }
        }
        return false;
    }

    private static boolean isLine(String text) {
        for (int place = 0; place < text.length(); place++) {
            char letter = text.charAt(place);
            boolean isControl = letter < ' ' || (letter >= 0x7f && letter <= 0x9f);
            boolean breaksOrReorders = (letter >= 0x2028 && letter <= 0x202e) || letter == 0x61c;
            boolean hasNoWidth = (letter >= 0x200b && letter <= 0x200f)
                    || (letter >= 0x2060 && letter <= 0x206f)
                    || letter == 0xfeff;
            if (isControl || breaksOrReorders || hasNoWidth) {
                return false;
            }
        }
        return true;
    }

    private static void require(boolean condition, TermsFlaw otherwise) throws ContractRevert {
        PollChecks.require(condition, new FlawedTerms(otherwise));
    }
}
