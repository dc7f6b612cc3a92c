package org.tallystick.contract;

/** Revert reason of {@link CallContext#accept}. */
@Label(in = "en", value = "The signed statement does not count: {cause}.")
@Label(in = "nl", value = "De ondertekende verklaring telt niet: {cause}.")
public record StatementRejected(Cause cause) implements Reason {
    /** The check that a signed statement failed. */
    public enum Cause {
        /** Its chain id is that of another ledger. */
        @Label(in = "en", value = "it was signed for another ledger")
        @Label(in = "nl", value = "hij is voor een ander grootboek ondertekend")
        OTHER_LEDGER,
        /** It names another contract. */
        @Label(in = "en", value = "it was signed for something else")
        @Label(in = "nl", value = "hij is voor iets anders ondertekend")
        OTHER_CONTRACT,
        /** The block's time is after {@link Statement#validUntil()}. */
        @Label(in = "en", value = "its time is over")
        @Label(in = "nl", value = "de tijd ervan is voorbij")
        EXPIRED,
        /** The sender is not its {@link Statement#submitter()}. */
        @Label(in = "en", value = "only another account may submit it")
        @Label(in = "nl", value = "alleen een ander account mag hem indienen")
        OTHER_SUBMITTER,
        /** The contract has accepted a statement with this signer and {@link Statement#number()} before. */
        @Label(in = "en", value = "it was used before")
        @Label(in = "nl", value = "hij is al gebruikt")
        ALREADY_USED,
        /** A key that signed is not among the account's present keys. */
        @Label(in = "en", value = "it was signed with a key that does not belong to the account")
        @Label(in = "nl", value = "hij is ondertekend met een sleutel die niet bij het account hoort")
        FOREIGN_KEY,
        /** Fewer different keys signed than the account's threshold. */
        @Label(in = "en", value = "signatures are missing")
        @Label(in = "nl", value = "er ontbreken handtekeningen")
        TOO_FEW_SIGNATURES,
        /** A signature does not verify. */
        @Label(in = "en", value = "a signature is wrong")
        @Label(in = "nl", value = "een handtekening klopt niet")
        WRONG_SIGNATURE
    }
}
