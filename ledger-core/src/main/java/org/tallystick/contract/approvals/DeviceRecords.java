package org.tallystick.contract.approvals;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/**
 * The records of {@link ApprovalsContract} that keep a registrar from making up persons.
 *
 * <p>A <i>device</i> is a lasting key that one person holds. The governors confirm it, or two persons who have confirmed devices.
 * Only a confirmed device, or a key for which one has vouched, prepares and approves. A registrar can sign none of that.
 */
public abstract sealed class DeviceRecords extends RecordContract permits ApprovalsContract {
    DeviceRecords(String id, int version) {
        super(id, version);
    }

    /** What a device signs for a short-lived key of its holder, such as that of one sign-in. Valid for 15 minutes at most. */
    @Label(in = "en", value = "Let {account} sign for this device in \"{scope}\".")
    @Label(in = "nl", value = "Laat {account} voor dit apparaat tekenen in \"{scope}\".")
    public record VouchFor(
            @MaxBytes(64) String scope,
            AccountId account,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {}

    /** What a person signs who has seen in whose hands a device is. Valid for 15 minutes at most. */
    @Label(in = "en", value = "Confirm the device {device} in \"{scope}\".")
    @Label(in = "nl", value = "Bevestig het apparaat {device} in \"{scope}\".")
    public record ConfirmDevice(
            @MaxBytes(64) String scope,
            AccountId device,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {}

    /**
     * Lets an enrolled key count while the signer is a confirmed device, and enrols that device as the same person. Needs the role
     * {@link ApprovalsContract#REGISTRAR}.
     */
    @Label(in = "en", value = "Submit that the device {signed.signer} vouches for {signed.statement.account}.")
    @Label(in = "nl", value = "Dien in dat het apparaat {signed.signer} instaat voor {signed.statement.account}.")
    public record Vouch(Signed<VouchFor> signed) implements Call<Void> {}

    /**
     * Counts one of the two persons who confirm an enrolled device; its own person can be one of them. The signer must be
     * {@linkplain IsConfirmed confirmed}. Needs the role {@link ApprovalsContract#REGISTRAR}.
     */
    @Label(in = "en", value = "Submit that {signed.signer} confirms the device {signed.statement.device}.")
    @Label(in = "nl", value = "Dien in dat {signed.signer} het apparaat {signed.statement.device} bevestigt.")
    public record Confirm(Signed<ConfirmDevice> signed) implements Call<Void> {}

    /** Confirms a device at once, also before it is enrolled; only in a proposal. For the first two, and when all are lost. */
    @Label(in = "en", value = "Let the holder of the device {device} prepare and approve orders in \"{scope}\".")
    @Label(in = "nl", value = "Laat de houder van het apparaat {device} opdrachten tekenen in \"{scope}\".")
    public record AppointDevice(@MaxBytes(64) String scope, AccountId device) implements Call<Void> {
        /** Rejects what is no scope. */
        public AppointDevice {
            OrderForms.requireRole(ApprovalsContract.REGISTRAR, scope);
        }
    }

    /**
     * Ends the confirmation of a device and of its keys, which halts the open orders that they have signed. The sender is a
     * registrar or the governors. Two persons can confirm the device again after 15 minutes. For a key that a device vouches
     * for, it ends that too.
     */
    @AlwaysPossible
    @Label(in = "en", value = "Withdraw the device {device} in \"{scope}\".")
    @Label(in = "nl", value = "Trek het apparaat {device} in \"{scope}\" in.")
    public record WithdrawDevice(@MaxBytes(64) String scope, AccountId device) implements Call<Void> {
        /** Rejects what is no scope. */
        public WithdrawDevice {
            OrderForms.requireRole(ApprovalsContract.REGISTRAR, scope);
        }
    }

    /** Whether an account is a confirmed device, or has one that vouches for it. */
    public record IsConfirmed(@MaxBytes(64) String scope, AccountId account) implements Query<Boolean> {}

    /** How far a device is. */
    public enum DeviceState {
        /** Nobody has confirmed it. */
        @Label(in = "en", value = "waits for two persons")
        @Label(in = "nl", value = "wacht op twee personen")
        NEW,
        /** One person has. */
        @Label(in = "en", value = "waits for a second person")
        @Label(in = "nl", value = "wacht op een tweede persoon")
        HALF_CONFIRMED,
        /** It counts. */
        @Label(in = "en", value = "confirmed")
        @Label(in = "nl", value = "bevestigd")
        CONFIRMED,
        /** It no longer counts. */
        @Label(in = "en", value = "withdrawn")
        @Label(in = "nl", value = "ingetrokken")
        WITHDRAWN
    }

    /**
     * A row of the table {@code devices}.
     *
     * @param confirmers the devices of those who have confirmed it; none if the governors have. While it is half confirmed, the key that signed
     * @param since when it got this state
     */
    public record Device(DeviceState state, @MaxItems(2) List<AccountId> confirmers, Instant since) {}

    /** A device is new, or has been confirmed or withdrawn. */
    @Label(in = "en", value = "The device {device} in \"{scope}\": {state}.")
    @Label(in = "nl", value = "Het apparaat {device} in \"{scope}\": {state}.")
    public record DeviceChanged(@MaxBytes(64) String scope, AccountId device, DeviceState state) implements Event {}

    /** No confirmed device stands behind the signer. */
    @Label(in = "en", value = "No confirmed device vouches for {account}.")
    @Label(in = "nl", value = "Geen bevestigd apparaat staat in voor {account}.")
    public record NotConfirmed(AccountId account) implements Reason {}

    /** An {@link AppointDevice} stands outside a proposal. */
    @Label(in = "en", value = "Only the governors confirm a device without two colleagues.")
    @Label(in = "nl", value = "Alleen de bestuurders bevestigen een apparaat zonder twee collega's.")
    public record AppointmentNeedsGovernors() implements Reason {}
}
