package org.tallystick.examples.municipality.schemes;

import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import org.tallystick.application.Operation;
import org.tallystick.contracts.entitlement.SchemeRecords.Measure;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.model.Amount;

/** Validates an officer's input for a scheme, and builds its name and terms. Methods reject the operation with a reason. */
final class SchemeTerms {
    private static final long MAX_CENTS = 10_000_000_000L;
    private static final int MAX_YEAR = 2199;
    private static final int MAX_AGE = 120;
    private static final int MAX_INCOME_PERCENT = 9_999;
    private static final int MAX_TITLE_LENGTH = 40;
    private static final int MAX_NAME_LENGTH = 64;

    /** Officers can adjust a grant up to this multiple of the offer's highest amount. */
    private static final int CORRECTION_FACTOR = 2;

    private SchemeTerms() {}

    /** Builds a scheme name such as {@code kerfstede/kindpakket/2027}. */
    static Scheme nameOf(String town, Offer offer, LocalDate first) {
        String title = TypedText.required(offer.title(), MAX_TITLE_LENGTH);
        String slug = Normalizer.normalize(title, Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        String name = town + "/" + slug + "/" + first.getYear();
        Operation.require(title.equals(offer.title()) && name.length() <= MAX_NAME_LENGTH, "BadText");
        return new Scheme(name);
    }

    /** The terms of a new scheme. */
    static Terms of(CreateScheme operation, LocalDate today) {
        Offer offer = operation.offer();
        boolean isPeriod =
                operation.first().getYear() > 1970 && !operation.last().isBefore(operation.first());
        Operation.require(isPeriod && isPossibleEnd(operation.last(), today), "BadPeriod");
        requireSoundRules(offer);
        boolean countsUses = offer.form() == Form.USES;
        Measure measure = countsUses ? Measure.USES : Measure.MONEY;
        long price = countsUses ? operation.price() : 1;
        long highest = Math.max(
                offer.amount().units().units(), offer.olderAmount().units().units());
        boolean isInMeasure =
                offer.amount().measure() == measure && offer.olderAmount().measure() == measure;
        Operation.require(isInMeasure && price > 0 && highest > 0, "BadBudget");
        Operation.require(operation.budget() <= MAX_CENTS && highest <= operation.budget() / price, "BadBudget");

        Rules rules = countsUses ? Rules.uses(price) : Rules.money();
        rules = offer.form().atTill() ? rules : rules.withClaims();
        return new Terms(
                Town.startOf(operation.first()),
                Town.startOf(operation.last().plusDays(1)),
                Amount.of(operation.budget()),
                Amount.of(Math.min(CORRECTION_FACTOR * highest * price, operation.budget())),
                operation.guardsRepeats() ? rules : rules.withPauses(Duration.ZERO, Duration.ZERO));
    }

    /** Returns the terms with a higher budget, a later end date, or both. */
    static Terms extended(Terms old, long budget, LocalDate last, LocalDate today) {
        Operation.require(isPossibleEnd(last, today), "BadPeriod");
        Instant until = Town.startOf(last.plusDays(1));
        Operation.require(budget >= old.budget().units() && !until.isBefore(old.until()), "OnlyMore");
        Operation.require(budget <= MAX_CENTS, "BadBudget");
        Terms next = new Terms(old.from(), until, Amount.of(budget), old.each(), old.rules());
        Operation.require(!next.equals(old), "NothingToDo");
        return next;
    }

    private static boolean isPossibleEnd(LocalDate last, LocalDate today) {
        return !last.isBefore(today) && last.getYear() < MAX_YEAR;
    }

    private static void requireSoundRules(Offer offer) {
        Operation.require(isRange(offer.minAge(), offer.maxAge(), MAX_AGE), "BadLimits");
        Operation.require(isRange(offer.fullIncome(), offer.maxIncome(), MAX_INCOME_PERCENT), "BadLimits");
        boolean namesTrades = !offer.trades().isEmpty();
        Operation.require(namesTrades == offer.form().atTill(), "NoTrade");
    }

    private static boolean isRange(int low, int high, int max) {
        return 0 <= low && low <= high && high <= max;
    }
}
