package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Indexing;
import org.tallystick.contracts.agreement.WorkRecords.AboveBilled;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WrongItems;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;

/** Prices work and credits. Rounds to whole cents, half away from zero. */
final class Pricing {
    private static final long MAX_HUNDREDTHS = 100_000_000;
    private static final long WHOLE = 100;
    private static final long BASIS_POINTS = 10_000;

    private Pricing() {}

    static Amount indexed(Decimal euros, Indexing indexing, int year) {
        Amount price = Amount.of(euros.times(100).toLong(RoundingMode.HALF_UP));
        long rise = indexing.percent().times(100).toLong(RoundingMode.HALF_UP);
        for (int passed = indexing.baseYear(); passed < year && rise > 0; passed++) {
            price = price.times(BASIS_POINTS + rise, BASIS_POINTS, RoundingMode.HALF_UP);
        }
        return price;
    }

    static List<PricedItem> ofWork(WorkEntry entry, AgreementTerms terms) throws ContractRevert {
        requireInOrder(entry.items());
        List<PricedItem> priced = new ArrayList<>();
        for (WorkItem item : entry.items()) {
            Amount price;
            if (item.kind() == ItemKind.RATE) {
                require(item.index() < terms.rates().size(), new WrongItems());
                price = terms.price(item.index(), entry.period().getYear());
            } else {
                require(item.index() < terms.milestones().size() && item.hundredths() == WHOLE, new WrongItems());
                price = terms.milestones().get(item.index());
            }
            priced.add(new PricedItem(item, price, item.at(price)));
        }
        return requirePositiveTotal(priced);
    }

    /** Rounds an item's cumulative credit and subtracts earlier credits, so the total never exceeds the item's amount. */
    static List<PricedItem> ofCredit(List<WorkItem> items, WorkRow billed) throws ContractRevert {
        requireInOrder(items);
        List<PricedItem> priced = new ArrayList<>();
        for (WorkItem item : items) {
            PricedItem line = find(billed.priced(), item).orElseThrow(() -> new ContractRevert(new AboveBilled()));
            PricedItem before = creditedOf(line, billed.credited());
            WorkItem all = withQuantity(item, before.item().hundredths() + item.hundredths());
            require(all.hundredths() <= line.item().hundredths(), new AboveBilled());
            priced.add(new PricedItem(item, line.price(), all.at(line.price()).minus(before.amount())));
        }
        return requirePositiveTotal(priced);
    }

    /** Returns the cumulative credit per item of a work statement after applying another credit. */
    static List<PricedItem> creditedAfter(WorkRow billed, List<PricedItem> credit) {
        List<PricedItem> credited = new ArrayList<>();
        for (PricedItem line : billed.priced()) {
            long before = creditedOf(line, billed.credited()).item().hundredths();
            WorkItem all = withQuantity(
                    line.item(), before + creditedOf(line, credit).item().hundredths());
            credited.add(new PricedItem(all, line.price(), all.at(line.price())));
        }
        return List.copyOf(credited);
    }

    static Amount total(List<PricedItem> items) {
        Amount total = Amount.ZERO;
        for (PricedItem item : items) {
            total = total.plus(item.amount());
        }
        return total;
    }

    private static void requireInOrder(List<WorkItem> items) throws ContractRevert {
        int previous = -1;
        for (WorkItem item : items) {
            require(item.index() > previous && (item.kind() == ItemKind.RATE || items.size() == 1), new WrongItems());
            require(item.hundredths() >= 1 && item.hundredths() <= MAX_HUNDREDTHS, new WrongItems());
            previous = item.index();
        }
    }

    private static List<PricedItem> requirePositiveTotal(List<PricedItem> items) throws ContractRevert {
        require(!total(items).isZero(), new WrongItems());
        return List.copyOf(items);
    }

    private static PricedItem creditedOf(PricedItem line, List<PricedItem> credited) {
        return find(credited, line.item())
                .orElse(new PricedItem(withQuantity(line.item(), 0), line.price(), Amount.ZERO));
    }

    private static Optional<PricedItem> find(List<PricedItem> lines, WorkItem like) {
        return lines.stream()
                .filter(line -> line.item().kind() == like.kind() && line.item().index() == like.index())
                .findFirst();
    }

    private static WorkItem withQuantity(WorkItem item, long hundredths) {
        return new WorkItem(item.kind(), item.index(), hundredths);
    }
}
