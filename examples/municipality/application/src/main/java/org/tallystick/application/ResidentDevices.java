package org.tallystick.application;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tallystick.application.DeviceLog.Announcement;
import org.tallystick.application.DeviceLog.DeviceEntry;
import org.tallystick.application.DeviceLog.DeviceOrigin;
import org.tallystick.application.DeviceLog.Passkey;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Notification.Text;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The devices of residents. Every device has its own key, and is announced to the resident before it works: by e-mail if possible, and
 * by a notice on paper with a code to contest it. No new device lifts a block. The application authenticates the caller, and passes
 * the calls that give or take the device's rights on the ledger.
 *
 * <p>Thread-safe; methods block. A change that loses a race is rejected with {@code Overtaken}.
 */
public final class ResidentDevices {
    /** The maximum number of devices of one credential. Each can contest a later one, so none is ever dropped. */
    public static final int MAX_DEVICES = 40;

    /** The first character of the code in a notice. */
    public static final char NOTICE_KIND = 'N';

    /** The template of a notice, whose values are a {@link DeviceNotice}. */
    public static final String NOTICE_TEMPLATE = "new-device";

    /** Each new passkey adds a version that is retained for years. */
    private static final int MAX_VERSIONS = 4 * MAX_DEVICES;

    private static final Text ENGLISH = new Text(
            "A new device has access",
            "A new phone or computer now has access in your name. If that was you, you need to do nothing."
                    + " If not, open the page below on the device that you used before, or sign in, and block it.");
    private static final Text DUTCH = new Text(
            "Een nieuw apparaat heeft toegang",
            "Een nieuwe telefoon of computer heeft nu toegang op uw naam. Was u dat? Dan hoeft u niets te doen."
                    + " Zo niet, open dan de pagina hieronder op het apparaat dat u eerder gebruikte, of log in,"
                    + " en blokkeer het.");

    private final Kit kit;

    /**
     * A credential, and where to announce its devices.
     *
     * @param credential the random id of a letter or other credential; it has one active device
     * @param owner as in {@link DeviceLog}
     * @param mailRecipients the resident's {@linkplain Notifications recipients}; each that has an address gets the mail
     * @param address as for a {@link PostalLetter}
     * @param route the page on which the resident contests a device; the part of its address after {@code #/}
     */
    public record CredentialHolder(
            Hash credential, Hash owner, List<Hash> mailRecipients, List<String> address, String route) {
        /** Omits the address. */
        @Override
        public String toString() {
            return "the holder of " + credential.shortHex();
        }
    }

    /** A device to add, with its fields of {@link DeviceEntry}. */
    public record NewDevice(AccountId key, Optional<AccountId> recoveryKey) {
        /** Returns a device without a recovery code. */
        public static NewDevice of(AccountId key) {
            return new NewDevice(key, Optional.empty());
        }
    }

    /** The values of a notice. Its code is entered on the page at {@code route}. */
    public record DeviceNotice(DeviceOrigin origin, Instant at, String route) {}

    ResidentDevices(Kit kit) {
        this.kit = kit;
    }

    /** Returns a credential's log; empty until it is used or blocked. */
    public Optional<Version<DeviceLog>> find(Hash credential) {
        return kit.dossiers().find(idOf(credential), DeviceLog.class);
    }

    /** Finds the log that has a key as that of a device, a recovery code or a notice, whether present or former. */
    public Optional<DeviceLog> byKey(AccountId key) {
        return kit.dossiers().lookup(DeviceLog.BY_KEY, key).stream().findFirst().map(Version::value);
    }

    /** Returns the logs of an owner's credentials, in the order of their first use; unused ones come last. */
    public List<DeviceLog> ofOwner(Hash owner) {
        return kit.dossiers().lookup(DeviceLog.BY_OWNER, owner).stream()
                .map(Version::value)
                .sorted(Comparator.comparing(log -> log.activated().orElse(Instant.MAX)))
                .toList();
    }

    /** Returns the recovery code that a passkey protects. A passkey outlives a credential, so this is the newest match. */
    public Optional<Bytes> sealedCode(AccountId passkey) {
        return kit.dossiers().lookup(DeviceLog.BY_PASSKEY, passkey).stream()
                .reduce((earlier, later) -> later)
                .flatMap(log -> log.value().passkey())
                .map(Passkey::sealedCode);
    }

    /**
     * Announces and adds the first device of a credential, whose possession the caller has proved. Does nothing if that device is
     * already active. Rejects the operation with {@code BlockedLetter}, {@code UsedLetter}, or {@code PhoneInUse} for a key that
     * was used before.
     *
     * @param origin for {@code DESK} and {@code SIGN_IN} a notice is always posted: an employee took part, and could have named
     *     a recipient whose mail she reads
     * @param with calls in the same transaction
     */
    public void activate(Clerk clerk, CredentialHolder holder, DeviceOrigin origin, NewDevice device, Call<?>... with) {
        Optional<Version<DeviceLog>> current = find(holder.credential());
        DeviceLog log =
                current.map(Version::value).orElseGet(() -> DeviceLog.unused(holder.credential(), holder.owner()));
        if (!log.isActiveOn(device.key())) {
            Operation.require(!log.isBlocked(), "BlockedLetter");
            Operation.require(log.devices().isEmpty(), "UsedLetter");
            clerk.file(edit(current, announced(clerk, holder, log, origin, device)), with);
        }
    }

    /**
     * Like {@link #activate}, but replaces the active device. Every recovery counts as a new device, and uses up the recovery
     * code. Also rejects the operation with {@code OldCode} or {@code TooManyPhones}.
     *
     * @param recoveryKey the caller
     * @param with the calls that end the old device's keys on the ledger
     */
    public void recover(
            Clerk clerk, CredentialHolder holder, AccountId recoveryKey, NewDevice device, Call<?>... with) {
        Version<DeviceLog> current = find(holder.credential()).orElseThrow(() -> Operation.rejection("OldCode"));
        DeviceLog log = current.value();
        Operation.require(!log.isBlocked(), "BlockedLetter");
        Operation.require(log.isRecoverableBy(recoveryKey), "OldCode");
        Operation.require(log.devices().size() < MAX_DEVICES, "TooManyPhones");
        clerk.file(current.revise(announced(clerk, holder, log, DeviceOrigin.RECOVERY, device)), with);
    }

    /**
     * Announces first, so that no crash leaves a device unannounced. A retry on the same day sends nothing again; a later one
     * does, so an attempt that fails on purpose buys no silence.
     */
    private DeviceLog announced(
            Clerk clerk, CredentialHolder holder, DeviceLog log, DeviceOrigin origin, NewDevice device) {
        boolean areFresh = !device.recoveryKey().equals(Optional.of(device.key()))
                && Stream.concat(Stream.of(device.key()), device.recoveryKey().stream())
                        .allMatch(key -> byKey(key).isEmpty());
        Operation.require(areFresh, "PhoneInUse");
        Instant now = kit.now();
        String place = holder.credential().toHex() + " " + log.devices().size();
        String event = "device " + place + " " + now.truncatedTo(ChronoUnit.DAYS);
        boolean isMailed = false;
        for (Hash recipient : holder.mailRecipients()) {
            isMailed |=
                    kit.notifications().send(clerk, recipient, event, Notification.of(holder.route(), ENGLISH, DUTCH));
        }
        // The service can derive this code, which is harmless: it can block anyway.
        PrintedCode code = PrintedCode.of(NOTICE_KIND, kit.secret("kit device notice " + place));
        PostalLetter notice =
                PostalLetter.of(NOTICE_TEMPLATE, holder.address(), new DeviceNotice(origin, now, holder.route()));
        kit.printService().send(clerk, event, List.of(notice.withCode(code)));
        Announcement announcement = isMailed ? Announcement.MAIL_AND_POST : Announcement.POST;
        AccountId noticeKey = AccountCodec.idOf(code.key("").publicKey());
        return log.plus(new DeviceEntry(device.key(), device.recoveryKey(), noticeKey, origin, announcement, now));
    }

    /** Sets or removes the passkey of the active device with this key. Rejects other keys with {@code NotAllowed}. */
    public void setPasskey(Clerk clerk, AccountId key, Optional<Passkey> passkey) {
        Version<DeviceLog> current = byKey(key)
                .flatMap(log -> find(log.credential()))
                .filter(version -> version.value().isActiveOn(key))
                .orElseThrow(() -> Operation.rejection("NotAllowed"));
        Operation.require(current.number() < MAX_VERSIONS, "TooManyPhones");
        clerk.file(current.revise(current.value().withPasskey(passkey)));
    }

    /** Permanently blocks a credential and its device, whether or not it has been used. Idempotent. */
    public void block(Clerk clerk, Hash credential, Hash owner) {
        change(clerk, credential, owner, log -> log.blockedAt(kit.now(), /* isContested= */ false));
    }

    /** Like {@link #block}, and records for staff and auditor that the resident disputes the last device. Idempotent. */
    public void contest(Clerk clerk, Hash credential, Hash owner) {
        change(clerk, credential, owner, log -> log.blockedAt(kit.now(), /* isContested= */ true));
    }

    private void change(Clerk clerk, Hash credential, Hash owner, UnaryOperator<DeviceLog> change) {
        Optional<Version<DeviceLog>> current = find(credential);
        DeviceLog before = current.map(Version::value).orElseGet(() -> DeviceLog.unused(credential, owner));
        DeviceLog after = change.apply(before);
        if (!after.equals(before)) {
            clerk.file(edit(current, after));
        }
    }

    private static Edit<DeviceLog> edit(Optional<Version<DeviceLog>> current, DeviceLog next) {
        return current.map(version -> version.revise(next)).orElseGet(() -> Edit.create(idOf(next.credential()), next));
    }

    /** Needs no secret, so a credential stays blocked if the service key changes. */
    private static Hash idOf(Hash credential) {
        return Sha256.hash(Bytes.utf8("devices " + credential.toHex()));
    }
}
