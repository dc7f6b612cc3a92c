package org.tallystick.examples.municipality.audit;

/** The audit rules, most severe first. {@code docs/audit.md} gives each rule's thresholds. */
public enum FindingRule {
    /** Some rules could not be applied, as when a list is too long. The others were. */
    RULES_NOT_APPLIED,
    /** A shop was paid on an account that its adopted dossier did not have then. */
    PAID_TO_UNKNOWN_ACCOUNT,
    /** A payee says that a payout which is booked as debited has not arrived. */
    PAYOUT_NOT_RECEIVED,
    /** An order was approved whose calls the service has not filed. */
    ORDER_NOT_FILED,
    /** A payee's account was changed, and changed back. */
    ACCOUNT_CHANGED_BACK,
    /** A family was erased soon after paper, a new letter or a change of its dossier. */
    ERASED_SOON,
    /** Paper or a new letter went mostly to one new shop. */
    SPENT_AT_NEW_SHOP,
    /** A shop took most of its money from paper and new letters. */
    SHOP_LIVES_ON_PAPER,
    /** Two firms have nearly the same name. */
    LOOK_ALIKE_SHOPS,
    /** Two firms have had the same account. */
    SHARED_ACCOUNT,
    /** A family says that a payment, paper, a letter or a change was not theirs. */
    COMPLAINT,
    /** Payouts were booked as returned or rejected, and then paid again. */
    PAID_AGAIN,
    /** A shop's account was changed shortly before a payout, or a family's between two payouts. */
    ACCOUNT_CHANGED_BEFORE_PAYOUT,
    /** A family's dossier was changed shortly before a payout, and again shortly after. */
    FAMILY_CHANGED_AROUND_PAYOUT,
    /** A large amount was spent within a day of issuing a card, coupon or new letter. */
    SPENT_AT_ONCE,
    /** A shop charged a PIN card again within days, which it can do without the beneficiary. */
    CARD_CHARGED_AGAIN,
    /** Officers booked a debit manually, without a bank statement. */
    SETTLED_BY_HAND,
    /** Payouts were booked as returned or rejected. */
    PAYOUT_RETURNED,
    /** One officer alone has uploaded these debits, and also fetched the payment file; or nobody has fetched it. */
    DEBIT_UNCONFIRMED,
    /** The debit for some payouts is overdue. */
    PAYOUT_NOT_DEBITED,
    /** The budget has paid a refund that a payee owed. */
    REFUND_WRITTEN_OFF,
    /** A payee owes refunds that its earnings do not cover. */
    REFUND_UNCOVERED,
    /** Officers have raised grants. */
    GRANT_RAISED,
    /** Two officers approve each other's orders, and hardly those of their colleagues. */
    CLOSED_PAIR,
    /** A person was enrolled after the work had begun, without a name, or with that of another. */
    NEW_PERSON,
    /** An officer has rejected a colleague's order, or one that was already approved. */
    ORDER_REJECTED,
    /** Steps of an order have reverted. */
    STEPS_FAILED
}
