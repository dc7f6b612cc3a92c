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
import org.tallystick.contracts.entitlement.HolderRecords.SetRecoveryKey;
import org.tallystick.contracts.entitlement.RightRecords.Activated;
import org.tallystick.contracts.entitlement.RightRecords.BlockCard;
import org.tallystick.contracts.entitlement.RightRecords.Blocked;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardEnded;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.RightRecords.KeyStatus;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.LetterId;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.Pin;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.RightRecords.PutOnPaper;
import org.tallystick.contracts.entitlement.RightRecords.RecoveryKeySet;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.RightRecords.TopUp;
import org.tallystick.contracts.entitlement.RightRecords.TownKey;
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
        add(context, call.key(), Medium.COUPON, orderOf(context), Optional.empty(), Optional.empty());
        load(context, call.key().signer(), cents, call.value());
    }

    void issueCard(IssueCard call, CallContext context) throws ContractRevert {
        AccountId right = call.key().statement().right();
        Amount cents = earmark(context, right, call.value());
        require(!call.pinKey().equals(call.key().signer()), new WrongMedium());
        Amount daily =
                spendableCents(tables.plan(context, tables.right(context, right).scheme()), call.daily());
        Pin pin = new Pin(call.pinKey(), daily, context.today(), Amount.ZERO);
        add(context, call.key(), Medium.CARD, orderOf(context), Optional.of(pin), Optional.empty());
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
    private void add(
            CallContext context,
            Signed<Possession> key,
            Medium medium,
            Hash order,
            Optional<Pin> pin,
            Optional<TownKey> recoveryKey)
            throws ContractRevert {
        Possession possession = context.accept(key);
        require(possession.medium() == medium, new WrongMedium());
        tables.register(context, key.signer(), EntitlementTables.Usage.CARD);
        Card card = new Card(possession.right(), medium, order, CardState.ACTIVE, Amount.ZERO, pin, recoveryKey);
        tables.putCard(context, key.signer(), card);
    }

    /**
     * Activates a phone with a letter's current key, whose signature the caller has verified. A clerk must be the sender, so that
     * neither the person who printed the code nor the service can activate a right alone.
     */
    void activate(CallContext context, AccountId signer, Signed<Possession> phone) throws ContractRevert {
        AccountId right = phone.statement().right();
        Scheme scheme = tables.rights()
                .get(context, right)
                .map(Right::scheme)
                .orElseThrow(() -> new ContractRevert(new WrongLetter()));
        TownKey key = new TownKey(scheme.town(), signer);
        AccountId letterKey = letterOf(context, key);
        Parent parent = parentWith(context, right, letter -> letter.key().equals(letterKey))
                .orElseThrow(() -> new ContractRevert(new WrongLetter()));
        LetterId id = new LetterId(right, parent);
        Letter letter = tables.letters().get(context, id).orElseThrow();
        if (letter.phone().isPresent()) {
            endMovedPhone(context, letter.phone().get());
        }
        authority.clerk(context, scheme.name(), Amount.ZERO);
        // Anyone who reads the letter knows its key, so that key must never authorise payments.
        require(!phone.signer().equals(letterKey), new AccountInUse(phone.signer()));
        Optional<TownKey> recoveryKey = signer.equals(letterKey) ? Optional.empty() : Optional.of(key);
        add(context, phone, Medium.PHONE, letter.order(), Optional.empty(), recoveryKey);
        // A letter tracks its current phone, so that revocation still applies after the phone is replaced.
        Instant activated = letter.activated().orElse(context.timestamp());
        tables.letters()
                .put(
                        context,
                        id,
                        new Letter(letterKey, letter.order(), Optional.of(phone.signer()), Optional.of(activated)));
        context.emit(new Activated(scheme, right, parent, phone.signer()));
    }

    /** Stores the derived state. Reverts for an active or a blocked phone, since no key may replace those. */
    private void endMovedPhone(CallContext context, AccountId account) throws ContractRevert {
        Card card = tables.card(context, account);
        require(card.state() == CardState.MOVED, new WrongLetter());
        tables.putCard(context, account, card);
        context.emit(new CardEnded(card.right(), account, CardState.MOVED));
    }

    /** The caller has verified the signature. A key can do this only once, and can never become current again. */
    void setRecoveryKey(CallContext context, AccountId signer, SetRecoveryKey deed) throws ContractRevert {
        authority.clerk(context, deed.town().name(), Amount.ZERO);
        TownKey old = new TownKey(deed.town(), signer);
        TownKey next = new TownKey(deed.town(), deed.next());
        AccountId letter = letterOf(context, old);
        tables.recoveryKeys().put(context, old, new KeyStatus(letter, /* replaced= */ true));
        require(tables.recoveryKeys().get(context, next).isEmpty(), new AccountInUse(deed.next()));
        tables.recoveryKeys().put(context, next, new KeyStatus(letter, /* replaced= */ false));
        context.emit(new RecoveryKeySet(deed.town(), letter, deed.next()));
    }

    /** Returns the key of the letter for which a key acts. Reverts if the key has been replaced. */
    private AccountId letterOf(StateReader state, TownKey key) throws ContractRevert {
        KeyStatus status = tables.statusOf(state, key);
        require(!status.replaced(), new WrongLetter());
        return status.letter();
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
