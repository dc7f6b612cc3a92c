package org.tallystick.application;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/**
 * The devices that have used one credential of a resident, such as a letter. Only the last one is active. The dossier holds no
 * personal data, so the auditor reads it, and it is not erased with the resident's dossiers. {@link ResidentDevices} changes it.
 *
 * @param credential the random id of the credential
 * @param owner the id of the dossier that the credential belongs to, such as a household
 * @param devices oldest first
 * @param blocked when the credential was blocked, which is permanent
 * @param contested when the resident reported a device as not hers; this also blocks
 */
public record DeviceLog(
        Hash credential,
        Hash owner,
        List<DeviceEntry> devices,
        Optional<Passkey> passkey,
        Optional<Instant> blocked,
        Optional<Instant> contested) {
    /** Finds the logs of an owner's present and former credentials. */
    public static final Index<DeviceLog> BY_OWNER = Index.of(DeviceLog.class, "owner", log -> List.of(log.owner()));

    static final Index<DeviceLog> BY_KEY = Index.unique(DeviceLog.class, "key", DeviceLog::keys);

    static final Index<DeviceLog> BY_PASSKEY = Index.of(
            DeviceLog.class,
            "passkey",
            log -> log.passkey().map(Passkey::key).stream().toList());

    /** The dossier kind, which every application has. */
    public static final Kind<DeviceLog> KIND =
            Kind.of(DeviceLog.class).listed().with(BY_OWNER).with(BY_KEY).with(BY_PASSKEY);

    /** How a device obtained its access. The server determines it. */
    public enum DeviceOrigin {
        /** With a letter from the print service. */
        LETTER,
        /** The same, with a letter that has replaced an earlier one. */
        NEW_LETTER,
        /** With a code that two employees handed over at a desk. */
        DESK,
        /** After a resident's sign-in. */
        SIGN_IN,
        /** With the previous device's recovery code, or with the passkey that protects it. */
        RECOVERY
    }

    /** How the resident was told of a device. */
    public enum Announcement {
        /** By a notice from the print service. */
        POST,
        /** By that notice, and by e-mail. */
        MAIL_AND_POST
    }

    /**
     * A device.
     *
     * @param key with which it calls operations
     * @param recoveryKey the account of its recovery code, if it has one
     * @param noticeKey the account of the code in the notice about it, which can only contest
     */
    public record DeviceEntry(
            AccountId key,
            Optional<AccountId> recoveryKey,
            AccountId noticeKey,
            DeviceOrigin origin,
            Announcement announcement,
            Instant since) {}

    /** A device without its keys, for the resident and for staff. */
    public record DeviceView(
            DeviceOrigin origin, Announcement announcement, Instant since, boolean isActive, boolean isContested) {}

    /**
     * The active device's recovery code, encrypted with a passkey.
     *
     * @param key the account derived from the passkey's secret
     * @param sealedCode encrypted in the browser with a key derived from the same secret
     */
    public record Passkey(AccountId key, @MaxBytes(128) Bytes sealedCode) {}

    /** Returns the log of a credential that no device has used. */
    public static DeviceLog unused(Hash credential, Hash owner) {
        return new DeviceLog(credential, owner, List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns whether the credential is blocked or contested. */
    public boolean isBlocked() {
        return blocked.isPresent();
    }

    /** Returns the last device, unless the credential is blocked. */
    public Optional<DeviceEntry> active() {
        return isBlocked() || devices.isEmpty() ? Optional.empty() : Optional.of(devices.get(devices.size() - 1));
    }

    /** Returns whether a key is that of the active device. */
    public boolean isActiveOn(AccountId key) {
        return active().filter(device -> device.key().equals(key)).isPresent();
    }

    /** Returns whether a key is that of the active device's recovery code. */
    public boolean isRecoverableBy(AccountId key) {
        return active().flatMap(DeviceEntry::recoveryKey).equals(Optional.of(key));
    }

    /** Returns when the credential was first used. */
    public Optional<Instant> activated() {
        return devices.stream().findFirst().map(DeviceEntry::since);
    }

    /** Returns the devices, oldest first. */
    public List<DeviceView> views() {
        return IntStream.range(0, devices.size())
                .mapToObj(index -> {
                    DeviceEntry device = devices.get(index);
                    boolean isLast = index == devices.size() - 1;
                    return new DeviceView(
                            device.origin(),
                            device.announcement(),
                            device.since(),
                            isLast && !isBlocked(),
                            isLast && contested.isPresent());
                })
                .toList();
    }

    List<AccountId> keys() {
        return devices.stream()
                .flatMap(device ->
                        Stream.concat(Stream.of(device.key(), device.noticeKey()), device.recoveryKey().stream()))
                .toList();
    }

    /** The passkey protects the old recovery code, so it does not follow. */
    DeviceLog plus(DeviceEntry device) {
        List<DeviceEntry> all =
                Stream.concat(devices.stream(), Stream.of(device)).toList();
        return new DeviceLog(credential, owner, all, Optional.empty(), blocked, contested);
    }

    DeviceLog withPasskey(Optional<Passkey> next) {
        return new DeviceLog(credential, owner, devices, next, blocked, contested);
    }

    DeviceLog blockedAt(Instant now, boolean isContested) {
        return new DeviceLog(
                credential,
                owner,
                devices,
                passkey,
                blocked.or(() -> Optional.of(now)),
                contested.or(() -> Optional.of(now).filter(any -> isContested)));
    }
}
