package org.tallystick.contracts.entitlement;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The records of {@link Entitlement} with which holders act. They send no transactions: they sign, and anybody relays. */
public abstract class HolderRecords extends PayoutRecords {
    HolderRecords(String id, int version, Record settings) {
        super(id, version, settings);
    }

    /** What a holder can do. A letter's key signs {@link Activate}, and an active phone of the right all others. */
    public sealed interface Deed {}

    /** The letter hands over to a phone, once. Only a clerk relays this. */
    public record Activate(Signed<Possession> phone) implements Deed {}

    /** The phone hands over to a new key, and stops working. */
    public record Move(Signed<Possession> phone) implements Deed {}

    /** Blocks paper of the same right, or the signing phone itself, for good; never the other parent's phone. */
    public record ReportLost(AccountId card) implements Deed {}

    /** Voids the phone's pass that has the same number as the instruction, whether or not that is signed yet. */
    public record Decline() implements Deed {}

    /** The holder has the goods of a reservation, so the shop earns it now. */
    public record Collect(PaymentId payment) implements Deed {}

    /** The holder takes back a claim, or a reservation that is not due. */
    public record Withdraw(PaymentId payment) implements Deed {}

    /** Asks back a bill, and reserves its amount. See {@link Bill} for the request. */
    public record Claim(Hash request, Product product, Quantity amount) implements Deed {}

    /** A holder's statement. Its number comes from the same supply as those of the key's passes. */
    public record Instruction(Deed deed, long number, Instant validUntil) implements Statement {
        @Override
        public Optional<AccountId> submitter() {
            return Optional.empty();
        }
    }

    /** Any account carries out a holder's instruction. */
    public record Relay(Signed<Instruction> instruction) implements Call<Void> {}

    /** A holder has voided a pass. */
    public record Declined(PaymentId payment) implements Event {}
}
