package org.tallystick.contract;

/** Revert reason of {@link CallContext#accept}. */
@Label(in = "en", value = "The signed statement does not count: {cause}.")
@Label(in = "nl", value = "De ondertekende verklaring telt niet: {cause}.")
public record StatementRejected(Cause cause) implements Reason {
    /** The check that a signed statement failed. */
    public enum Cause {
        /** The chain id belongs to a different ledger. */
        @Label(in = "en", value = "it was signed for another ledger")
        @Label(in = "nl", value = "hij is voor een ander grootboek ondertekend")
        OTHER_LEDGER,
        /** The statement was signed for a different contract. */
        @Label(in = "en", value = "it was signed for something else")
        @Label(in = "nl", value = "hij is voor iets anders ondertekend")
        OTHER_CONTRACT,
        /** The block timestamp is after {@link Statement#validUntil()}. */
        @Label(in = "en", value = "its time is over")
        @Label(in = "nl", value = "de tijd ervan is voorbij")
        EXPIRED,
        /** The sender is not the designated {@link Statement#submitter()}. */
        @Label(in = "en", value = "only another account may submit it")
        @Label(in = "nl", value = "alleen een ander account mag hem indienen")
        OTHER_SUBMITTER,
        /** Replay: the contract has already accepted a statement with this signer and {@link Statement#number()}. */
        @Label(in = "en", value = "it was used before")
        @Label(in = "nl", value = "hij is al gebruikt")
        ALREADY_USED,
        /** A signing key is not one of the account's current keys. */
        @Label(in = "en", value = "it was signed with a key that does not belong to the account")
        @Label(in = "nl", value = "hij is ondertekend met een sleutel die niet bij het account hoort")
        FOREIGN_KEY,
        /** The number of distinct signing keys is below the account's threshold. */
        @Label(in = "en", value = "signatures are missing")
        @Label(in = "nl", value = "er ontbreken handtekeningen")
        TOO_FEW_SIGNATURES,
        /** A signature is invalid. */
        @Label(in = "en", value = "a signature is wrong")
        @Label(in = "nl", value = "een handtekening klopt niet")
        WRONG_SIGNATURE
    }
}
