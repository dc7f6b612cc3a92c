package org.tallystick.examples.municipality;

import java.time.Instant;
import java.util.List;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentOf;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.model.AccountId;

/**
 * Decides which payments, claims, cards and coupons a parent may see. Every operation that tells a parent when or where an
 * entitlement was used must ask it. Create one for each request; methods block.
 *
 * <ul>
 *   <li>Parents at one address see all use of their children's entitlements.
 *   <li>If they live apart, now or at the time of the use, each sees only her or his own phones. Paper, and claims made at the
 *       desk, belong to the first parent.
 *   <li>Nobody sees the time before she or he acted for the child in this household.
 * </ul>
 */
public final class SpendingVisibility {
    private static final String PARENT_OF_PHONE =
            "select parent from ledger_entitlement_activated_events where right_ = ? and card = ?";

    private final Town town;
    private final Addressee addressee;
    /** The parent's place in each version of the household, newest first. */
    private final List<ParentPeriod> periods;

    private record ParentPeriod(Instant since, Addressee addressee) {}

    private SpendingVisibility(Town town, Addressee addressee, List<ParentPeriod> periods) {
        this.town = town;
        this.addressee = addressee;
        this.periods = periods;
    }

    /** Reads the earlier versions of the parent's household. */
    public static SpendingVisibility of(Town town, Addressee addressee) {
        List<ParentPeriod> periods = town.households().historyOf(addressee).stream()
                .map(place -> new ParentPeriod(Versions.effectiveSince(town, place.household()), place))
                .toList();
        return new SpendingVisibility(town, addressee, periods);
    }

    /** Whether the household's other parent lives at another address. */
    public boolean livesApart() {
        return livesApart(addressee);
    }

    /** Whether the parent may see an entitlement's present cards and coupons, and its payouts. */
    public boolean showsSharedUse(AccountId right) {
        return addressee.rights().contains(right) && (!livesApart() || isOwn(addressee, right, right));
    }

    /** Whether the parent may see a payment or a claim; false if it does not exist. */
    public boolean shows(PaymentId payment) {
        return town.kit()
                .query(new PaymentOf(payment))
                .filter(found -> shows(
                        found.sale().right(), payment.source(), found.sale().at()))
                .isPresent();
    }

    /**
     * Whether the parent may see that an entitlement was used, or put on paper, at some time.
     *
     * @param source the account of the phone, card or coupon; any other stands for the desk
     */
    public boolean shows(AccountId right, AccountId source, Instant at) {
        return periods.stream()
                .filter(period -> !period.since().isAfter(at))
                .findFirst()
                .map(ParentPeriod::addressee)
                .filter(then ->
                        then.rights().contains(right) && addressee.rights().contains(right))
                .filter(then -> !(livesApart(then) || livesApart()) || isOwn(then, right, source))
                .isPresent();
    }

    private boolean isOwn(Addressee then, AccountId right, AccountId source) {
        boolean isPersonal = then.members().stream()
                .anyMatch(member -> member.self().isPresent() && member.rights().contains(right));
        if (isPersonal) {
            return true;
        }
        boolean isPhone = town.kit()
                .query(new CardOf(source))
                .filter(card -> card.medium() == Medium.PHONE)
                .isPresent();
        return isPhone
                ? town.kit()
                        .lists()
                        .select(PARENT_OF_PHONE, row -> row.getString(1), right, source)
                        .contains(then.parent().name())
                : ownsSharedUse(then) && ownsSharedUse(addressee);
    }

    private static boolean livesApart(Addressee addressee) {
        Household household = addressee.household().value();
        return household.parents().stream()
                        .map(parent ->
                                parent.address().orElse(household.address()).dwelling())
                        .distinct()
                        .count()
                > 1;
    }

    /** Cards and coupons are posted to the first parent, who also has the bank account. */
    private static boolean ownsSharedUse(Addressee addressee) {
        return !livesApart(addressee) || addressee.parent() == Parent.FIRST;
    }
}
