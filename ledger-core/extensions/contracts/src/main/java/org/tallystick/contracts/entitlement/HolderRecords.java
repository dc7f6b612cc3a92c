package org.tallystick.contracts.entitlement;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contracts.entitlement.PaymentRecords.Bill;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * The records of {@link Entitlement} for beneficiaries' actions. Beneficiaries send no transactions: they sign, and any account
 * relays.
 */
public final class HolderRecords {
    private HolderRecords() {}

    /** A beneficiary's action. A letter's key signs {@link Activate} and {@link Move}; an active phone of the right signs all others. */
    public sealed interface Deed {}

    /** Activates a phone with a letter, once. Only a clerk can relay this. */
    public record Activate(Signed<Possession> phone) implements Deed {}

    /**
     * Replaces the letter's active phone, and deactivates the old key. Only a clerk can relay this, so that the service learns of
     * every new key. The old phone takes no part: it may be lost.
     */
    public record Move(Signed<Possession> phone) implements Deed {}

    /** Permanently blocks a coupon or PIN card of the same right, or the signing phone itself; never the other parent's phone. */
    public record ReportLost(AccountId card) implements Deed {}

    /** Voids the phone's pass with the same number as this instruction, whether or not the pass has been signed yet. */
    public record Decline() implements Deed {}

    /** The beneficiary has received the goods of a reservation, so the shop earns it now. */
    public record Collect(PaymentId payment) implements Deed {}

    /** The beneficiary withdraws a claim, or a reservation that is not yet due. */
    public record Withdraw(PaymentId payment) implements Deed {}

    /** Claims reimbursement of a bill, and reserves its amount. See {@link Bill} for the request. */
    public record Claim(Hash request, Product product, Quantity amount) implements Deed {}

    /** A beneficiary's signed statement. It shares its number space with the key's passes. */
    public record Instruction(Deed deed, long number, Instant validUntil) implements Statement {
        @Override
        public Optional<AccountId> submitter() {
            return Optional.empty();
        }
    }

    /** Executes a beneficiary's instruction. Any account may call it. */
    public record Relay(Signed<Instruction> instruction) implements Call<Void> {}

    /** A beneficiary has voided a pass. */
    public record Declined(PaymentId payment) implements Event {}
}
