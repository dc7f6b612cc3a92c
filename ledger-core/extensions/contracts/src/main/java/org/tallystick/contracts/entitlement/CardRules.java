package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.orderOf;
import static org.tallystick.contracts.entitlement.EntitlementChecks.require;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireAtMost;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireIssuing;
import static org.tallystick.contracts.entitlement.EntitlementChecks.spendableCents;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.RightRecords.Activated;
import org.tallystick.contracts.entitlement.RightRecords.BlockCard;
import org.tallystick.contracts.entitlement.RightRecords.Blocked;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardEnded;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.LetterId;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.Pin;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.RightRecords.PutOnPaper;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.RightRecords.TopUp;
import org.tallystick.contracts.entitlement.RightRecords.WrongLetter;
import org.tallystick.contracts.entitlement.RightRecords.WrongMedium;
import org.tallystick.contracts.entitlement.SchemeRecords.AccountInUse;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The card lifecycle in {@link Entitlement}. Every new card needs a proof of possession of its key. */
record CardRules(EntitlementTables tables, Authority authority) {
    void issueCoupon(IssueCoupon call, CallContext context) throws ContractRevert {
        Amount cents = earmark(context, call.key().statement().right(), call.value());
        add(context, call.key(), Medium.COUPON, orderOf(context), Optional.empty());
        load(context, call.key().signer(), cents, call.value());
    }

    void issueCard(IssueCard call, CallContext context) throws ContractRevert {
        AccountId right = call.key().statement().right();
        Amount cents = earmark(context, right, call.value());
        require(!call.pinKey().equals(call.key().signer()), new WrongMedium());
        Amount daily =
                spendableCents(tables.plan(context, tables.right(context, right).scheme()), call.daily());
        Pin pin = new Pin(call.pinKey(), daily, context.today(), Amount.ZERO);
        add(context, call.key(), Medium.CARD, orderOf(context), Optional.of(pin));
        load(context, call.key().signer(), cents, call.value());
    }

    void topUp(TopUp call, CallContext context) throws ContractRevert {
        Card card = tables.activeCard(context, call.card());
        Amount cents = earmark(context, card.right(), call.amount());
        require(card.medium() == Medium.CARD, new WrongMedium());
        load(context, call.card(), cents, call.amount());
    }

    /** Checks that the sender may load an amount from a right onto a coupon or card, and returns it in cents. */
    private Amount earmark(CallContext context, AccountId id, Quantity amount) throws ContractRevert {
        Right right = tables.right(context, id);
        Plan plan = tables.plan(context, right.scheme());
        Amount cents = spendableCents(plan, amount);
        authority.issuer(context, right.scheme().name(), cents);
        RightRules.requireSameFamily(context, id);
        requireIssuing(context, plan);
        require(!right.blocked(), new Blocked());
        requireAtMost(cents, right.free(), new NotEnoughLeft());
        return cents;
    }

    private void load(CallContext context, AccountId account, Amount cents, Quantity amount) throws ContractRevert {
        Card card = tables.card(context, account);
        tables.putCard(
                context, account, card.with(CardState.ACTIVE, card.holds().plus(cents)));
        context.emit(new PutOnPaper(card.right(), account, card.medium(), amount));
    }

    /** Registers the signer as a card with a zero balance. */
    private void add(CallContext context, Signed<Possession> key, Medium medium, Hash order, Optional<Pin> pin)
            throws ContractRevert {
        Possession possession = context.accept(key);
        require(possession.medium() == medium, new WrongMedium());
        tables.register(context, key.signer(), EntitlementTables.Usage.CARD);
        Card card = new Card(possession.right(), medium, order, CardState.ACTIVE, Amount.ZERO, pin);
        tables.putCard(context, key.signer(), card);
    }

    /**
     * Activates a phone with an unused letter, whose signature the caller has verified. A clerk must be the sender, so that
     * neither the person who printed the code nor the service can activate a right alone.
     */
    void activate(CallContext context, AccountId letterKey, Signed<Possession> phone) throws ContractRevert {
        AccountId right = phone.statement().right();
        Parent parent = parentWith(
                        context,
                        right,
                        letter ->
                                letter.key().equals(letterKey) && letter.phone().isEmpty())
                .orElseThrow(() -> new ContractRevert(new WrongLetter()));
        Scheme scheme = tables.right(context, right).scheme();
        authority.clerk(context, scheme.name(), Amount.ZERO);
        bindPhone(context, new LetterId(right, parent), phone);
        context.emit(new Activated(scheme, right, parent, phone.signer()));
    }

    /** Like {@link #activate}, for a letter whose phone is active. A blocked phone cannot be replaced. */
    void move(CallContext context, AccountId letterKey, Signed<Possession> phone) throws ContractRevert {
        AccountId right = phone.statement().right();
        Parent parent = parentWith(context, right, letter -> letter.key().equals(letterKey))
                .orElseThrow(() -> new ContractRevert(new WrongLetter()));
        authority.clerk(context, tables.right(context, right).scheme().name(), Amount.ZERO);
        AccountId old = tables.letters()
                .get(context, new LetterId(right, parent))
                .flatMap(Letter::phone)
                .orElseThrow(() -> new ContractRevert(new WrongLetter()));
        tables.activeCard(context, old);
        bindPhone(context, new LetterId(right, parent), phone);
        deactivate(context, old, CardState.MOVED);
        context.emit(new Activated(tables.right(context, right).scheme(), right, parent, phone.signer()));
    }

    /** A letter tracks its current phone, so that revocation still applies after the phone is replaced. */
    private void bindPhone(CallContext context, LetterId id, Signed<Possession> phone) throws ContractRevert {
        Letter letter = tables.letters().get(context, id).orElseThrow();
        // Anyone who reads the letter knows its key, so that key must never authorise payments.
        require(!phone.signer().equals(letter.key()), new AccountInUse(phone.signer()));
        add(context, phone, Medium.PHONE, letter.order(), Optional.empty());
        Instant activated = letter.activated().orElse(context.timestamp());
        Letter used = new Letter(letter.key(), letter.order(), Optional.of(phone.signer()), Optional.of(activated));
        tables.letters().put(context, id, used);
    }

    /** Finds the parent whose letter for this right matches the predicate. */
    Optional<Parent> parentWith(StateReader state, AccountId right, Predicate<Letter> fits) {
        for (Parent parent : List.of(Parent.FIRST, Parent.SECOND)) {
            if (tables.letters()
                    .get(state, new LetterId(right, parent))
                    .filter(fits)
                    .isPresent()) {
                return Optional.of(parent);
            }
        }
        return Optional.empty();
    }

    void block(BlockCard call, CallContext context) throws ContractRevert {
        Right right = tables.right(context, tables.card(context, call.card()).right());
        authority.clerkOrIssuer(context, right.scheme().name(), Amount.ZERO);
        deactivate(context, call.card(), CardState.BLOCKED);
    }

    /** Deactivates a card, unless it is already inactive. */
    void deactivate(CallContext context, AccountId account, CardState state) throws ContractRevert {
        Card card = tables.card(context, account);
        if (card.isActive()) {
            tables.putCard(context, account, card.with(state, Amount.ZERO));
            context.emit(new CardEnded(card.right(), account, state));
        }
    }
}
