package org.tallystick.contract.approvals;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.support.Experimental;

/**
 * Device records of {@link ApprovalsContract}, which prevent a registrar from creating fake persons.
 *
 * <p>A <i>device</i> is one person's long-lived key. It is confirmed by the governors, or by two persons with confirmed
 * devices. Only a confirmed device, or a key for which one has vouched, can prepare and approve orders. A registrar cannot
 * create any of these signatures.
 */
public final class DeviceRecords {
    private DeviceRecords() {}

    /** Statement with which a device authorises its owner's short-lived key, such as a session key. Valid for at most 15 minutes. */
    @Label(in = "en", value = "Let {account} sign for this device in \"{scope}\".")
    @Label(in = "nl", value = "Laat {account} voor dit apparaat tekenen in \"{scope}\".")
    public record VouchFor(
            @MaxBytes(64) String scope,
            AccountId account,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {}

    /** Statement with which a person attests to a device's owner. Valid for at most 15 minutes. */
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
     * Authorises an enrolled key for as long as the signer is a confirmed device, and enrols that device as the same person.
     * Needs the role {@link ApprovalsContract#REGISTRAR}.
     */
    @Label(in = "en", value = "Submit that the device {signed.signer} vouches for {signed.statement.account}.")
    @Label(in = "nl", value = "Dien in dat het apparaat {signed.signer} instaat voor {signed.statement.account}.")
    public record Vouch(Signed<VouchFor> signed) implements Call<Void> {}

    /**
     * Records one of the two confirmations of an enrolled device; its owner can provide one of them. The signer must be
     * {@linkplain IsConfirmed confirmed}. Needs the role {@link ApprovalsContract#REGISTRAR}.
     */
    @Label(in = "en", value = "Submit that {signed.signer} confirms the device {signed.statement.device}.")
    @Label(in = "nl", value = "Dien in dat {signed.signer} het apparaat {signed.statement.device} bevestigt.")
    public record Confirm(Signed<ConfirmDevice> signed) implements Call<Void> {}

    /**
     * Confirms a device immediately, even before it is enrolled. Allowed only in a proposal. Used to bootstrap the first two
     * devices, and when all are lost.
     */
    @Label(in = "en", value = "Let the owner of the device {device} prepare and approve orders in \"{scope}\".")
    @Label(in = "nl", value = "Laat de houder van het apparaat {device} opdrachten tekenen in \"{scope}\".")
    public record AppointDevice(@MaxBytes(64) String scope, AccountId device) implements Call<Void> {
        /** Rejects an invalid scope. */
        public AppointDevice {
            OrderValidation.requireRole(ApprovalsContract.REGISTRAR, scope);
        }
    }

    /**
     * Revokes the confirmation of a device and its keys, which halts the open orders that they signed. Sent by a registrar or
     * the governors. Two persons can confirm the device again after 15 minutes. If another device vouches for the key, that
     * authorisation is also revoked.
     */
    @AllowedWhilePaused
    @Label(in = "en", value = "Withdraw the device {device} in \"{scope}\".")
    @Label(in = "nl", value = "Trek het apparaat {device} in \"{scope}\" in.")
    public record WithdrawDevice(@MaxBytes(64) String scope, AccountId device) implements Call<Void> {
        /** Rejects an invalid scope. */
        public WithdrawDevice {
            OrderValidation.requireRole(ApprovalsContract.REGISTRAR, scope);
        }
    }

    /** Whether an account is a confirmed device or is vouched for by one. */
    @Experimental
    public record IsConfirmed(@MaxBytes(64) String scope, AccountId account) implements Query<Boolean> {}

    /** The confirmation state of a device. */
    @Experimental
    public enum DeviceState {
        /** No confirmations yet. */
        @Label(in = "en", value = "waits for two persons")
        @Label(in = "nl", value = "wacht op twee personen")
        NEW,
        /** Confirmed by one person. */
        @Label(in = "en", value = "waits for a second person")
        @Label(in = "nl", value = "wacht op een tweede persoon")
        HALF_CONFIRMED,
        /** Fully confirmed. */
        @Label(in = "en", value = "confirmed")
        @Label(in = "nl", value = "bevestigd")
        CONFIRMED,
        /** The confirmation has been revoked. */
        @Label(in = "en", value = "withdrawn")
        @Label(in = "nl", value = "ingetrokken")
        WITHDRAWN
    }

    /**
     * A row of the {@code devices} table.
     *
     * @param confirmers the confirmers' devices; empty if confirmed by governance. For a half-confirmed device, the signing key
     * @param since when the device entered this state
     */
    record Device(DeviceState state, @MaxItems(2) List<AccountId> confirmers, Instant since) {}

    /** A device was added, confirmed or withdrawn. */
    @Label(in = "en", value = "The device {device} in \"{scope}\": {state}.")
    @Label(in = "nl", value = "Het apparaat {device} in \"{scope}\": {state}.")
    @Experimental
    public record DeviceChanged(@MaxBytes(64) String scope, AccountId device, DeviceState state) implements Event {}

    /** No confirmed device vouches for the signer. */
    @Label(in = "en", value = "No confirmed device vouches for {account}.")
    @Label(in = "nl", value = "Geen bevestigd apparaat staat in voor {account}.")
    @Experimental
    public record NotConfirmed(AccountId account) implements Reason {}

    /** {@link AppointDevice} was sent outside a proposal. */
    @Label(in = "en", value = "Only the governors confirm a device without two colleagues.")
    @Label(in = "nl", value = "Alleen de bestuurders bevestigen een apparaat zonder twee collega's.")
    @Experimental
    public record AppointmentNeedsGovernors() implements Reason {}
}
