package org.tallystick.examples.municipality.audit;

/** The audit rules, most severe first. Their thresholds are constants in the classes that apply them. */
public enum FindingRule {
    /** Some rules could not be evaluated, for example because a list was too long. The others ran normally. */
    RULES_NOT_APPLIED,
    /** A shop was paid into an account that was not in its adopted dossier at the time. */
    PAID_TO_UNKNOWN_ACCOUNT,
    /** A payee reports not receiving a payout that is booked as debited. */
    PAYOUT_NOT_RECEIVED,
    /** An order was approved, but the service has not filed its calls. */
    ORDER_NOT_FILED,
    /** A payee's account was changed, and changed back. */
    ACCOUNT_CHANGED_BACK,
    /** A family was erased soon after paper or a replacement letter was issued, or its dossier changed. */
    ERASED_SOON,
    /** Funds on paper or a replacement letter were spent mostly at one new shop. */
    SPENT_AT_NEW_SHOP,
    /** Most of a shop's revenue came from paper and replacement letters. */
    SHOP_LIVES_ON_PAPER,
    /** Two firms have nearly the same name. */
    LOOK_ALIKE_SHOPS,
    /** Two businesses have used the same bank account. */
    SHARED_ACCOUNT,
    /** A parent has reported the phone that used her letter, or the letter itself, as not hers. */
    DEVICE_CONTESTED,
    /** A family disputes a payment, a paper card or coupon, a letter or a change. */
    COMPLAINT,
    /** Payouts were booked as returned or rejected, and then paid again. */
    PAID_AGAIN,
    /** A shop's account was changed shortly before a payout, or a family's between two payouts. */
    ACCOUNT_CHANGED_BEFORE_PAYOUT,
    /** A family's dossier was changed shortly before a payout, and again shortly after. */
    FAMILY_CHANGED_AROUND_PAYOUT,
    /** A code was issued for a changed address that the population register does not confirm. */
    UNVERIFIED_ADDRESS,
    /** Officers gave a BSN to a parent who was on file without one. */
    PARENT_LINKED,
    /** Officers entered a bill for a family whose bank account they changed around that time. */
    BILL_TO_CHANGED_ACCOUNT,
    /** A large amount was spent within a day of issuing a card, coupon or new letter. */
    SPENT_AT_ONCE,
    /** A phone got access in another way than with a parent's first letter. */
    NEW_DEVICE,
    /** A shop charged a PIN card again within days, which it can do without the beneficiary. */
    CARD_CHARGED_AGAIN,
    /** Officers issued a replacement or further letter, or paper for an entitlement that is on a phone. */
    FURTHER_CREDENTIAL,
    /** Officers booked a debit manually, without a bank statement. */
    SETTLED_BY_HAND,
    /** Payouts were booked as returned or rejected. */
    PAYOUT_RETURNED,
    /** A single officer both uploaded these debits and downloaded the payment file, or the file was never downloaded. */
    DEBIT_UNCONFIRMED,
    /** The debit for some payouts is overdue. */
    PAYOUT_NOT_DEBITED,
    /** A refund owed by a payee was written off against the budget. */
    REFUND_WRITTEN_OFF,
    /** A payee owes refunds that its earnings do not cover. */
    REFUND_UNCOVERED,
    /** An officer looked up persons in the population register, and nothing came of it. */
    FRUITLESS_LOOKUPS,
    /** An officer opened unusually many cases with a look-up on one day. */
    MANY_LOOKUPS,
    /** Officers have increased grants. */
    GRANT_RAISED,
    /** Two officers approve each other's orders but rarely anyone else's. */
    CLOSED_PAIR,
    /** A person was enrolled after operations started, without a name, or under someone else's name. */
    NEW_PERSON,
    /** An officer has rejected a colleague's order, or one that was already approved. */
    ORDER_REJECTED,
    /** An officer has entered applications, evidence, objections, complaints or bills in residents' names. */
    ENTERED_FOR_RESIDENTS,
    /** Steps of an order have reverted. */
    STEPS_FAILED
}
