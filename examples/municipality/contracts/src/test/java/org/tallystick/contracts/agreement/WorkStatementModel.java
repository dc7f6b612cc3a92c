package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.AccountId;

/** A statement or credit as the second books of {@link AgreementSimulation} have it. It computes without the contract's functions. */
final class WorkStatementModel {
    final WorkEntry entry;
    final AgreementTerms terms;
    final Optional<WorkStatementModel> lowers;
    /** The keys that have signed it. */
    final List<AccountId> signers = new ArrayList<>();

    final long cents;
    WorkState state = WorkState.PREPARED;
    Instant silenceEnds = Instant.MAX;
    boolean isSilent;
    long creditedCents;
    private final Map<Integer, Long> creditedHundredths = new TreeMap<>();

    WorkStatementModel(WorkEntry entry, AgreementTerms terms, Optional<WorkStatementModel> lowers) {
        this.entry = entry;
        this.terms = terms;
        this.lowers = lowers;
        this.cents = entry.items().stream().mapToLong(this::centsOf).sum();
    }

    /** A number of hundredths of an amount, in whole cents. */
    static long part(long cents, BigDecimal hundredths) {
        return BigDecimal.valueOf(cents)
                .multiply(hundredths)
                .movePointLeft(2)
                .setScale(0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    private long centsOf(WorkItem item) {
        long before = lowers.map(work -> work.creditedHundredths.getOrDefault(item.index(), 0L))
                .orElse(0L);
        long price = priceOf(item);
        return part(price, BigDecimal.valueOf(before + item.hundredths())) - part(price, BigDecimal.valueOf(before));
    }

    private long priceOf(WorkItem item) {
        if (item.kind() == ItemKind.MILESTONE) {
            return terms.milestones().get(item.index()).units();
        }
        long price =
                terms.rates().get(item.index()).toBigDecimal().movePointRight(2).longValueExact();
        for (int year = terms.indexing().baseYear(); year < entry.period().getYear(); year++) {
            price = part(price, terms.indexing().percent().toBigDecimal().add(BigDecimal.valueOf(100)));
        }
        return price;
    }

    void takeCredit(WorkStatementModel credit) {
        credit.entry.items().forEach(item -> creditedHundredths.merge(item.index(), item.hundredths(), Long::sum));
        creditedCents += credit.cents;
        assertThat(creditedCents).as("the credits on a statement").isLessThanOrEqualTo(cents);
    }

    boolean isAccepted() {
        return lowers.isEmpty() && (state == WorkState.ACCEPTED || state == WorkState.BILLED);
    }

    long reserved() {
        return lowers.isEmpty() && state.awaitsClient() ? cents : 0;
    }

    long spent() {
        return isAccepted() ? cents - creditedCents : 0;
    }

    /** Equal for two statements of which only one may count. */
    List<Object> place() {
        WorkItem first = entry.items().get(0);
        if (entry.isCredit()) {
            return List.of(entry.credits());
        }
        return first.kind() == ItemKind.MILESTONE
                ? List.of(entry.agreement(), first.index())
                : List.of(entry.agreement(), entry.period(), entry.subject());
    }
}
