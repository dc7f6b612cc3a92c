package org.tallystick.examples.municipality;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/**
 * Activation state of a letter: the phone that used it, and whether it is reported lost. A letter without this dossier is
 * unused. A phone is identified by its sign-in key, which is derived from its recovery code and never goes on-chain.
 *
 * @param letter the letter's id
 * @param phones the phones activated with the letter, the current one last
 * @param sealedLetter the letter's code, encrypted for the current phone; activates entitlements granted later
 */
public record Handset(
        Hash household,
        AccountId letter,
        List<Tenure> phones,
        Optional<Bytes> sealedLetter,
        Optional<Passkey> passkey,
        boolean isBlocked) {
    /** Finds the dossiers that are erased with a household. */
    public static final Index<Handset> BY_HOUSEHOLD =
            Index.of(Handset.class, "household", handset -> List.of(handset.household()));

    /** Finds a letter by the key of any phone it has been activated on. */
    public static final Index<Handset> BY_PHONE = Index.of(
            Handset.class,
            "phone",
            handset -> handset.phones().stream().map(Tenure::key).toList());

    /** Finds a letter by the key of its passkey. */
    public static final Index<Handset> BY_PASSKEY = Index.of(
            Handset.class,
            "passkey",
            handset -> handset.passkey().map(Passkey::key).stream().toList());

    /** A phone and the time it became active. */
    public record Tenure(AccountId key, Instant since) {}

    /**
     * A recovery code encrypted with a passkey.
     *
     * @param key the account derived from the passkey's secret
     * @param sealedCode encrypted in the browser with a key derived from the same secret
     */
    public record Passkey(AccountId key, @MaxBytes(128) Bytes sealedCode) {}

    /** Creates the record for a letter that has not been activated on any phone. */
    public static Handset unused(Hash household, AccountId letter) {
        return new Handset(household, letter, List.of(), Optional.empty(), Optional.empty(), false);
    }

    /** Returns whether the key belongs to the currently active phone. */
    public boolean isActiveOn(AccountId key) {
        return !isBlocked
                && !phones.isEmpty()
                && phones.get(phones.size() - 1).key().equals(key);
    }

    /** Returns when the letter was first activated. */
    public Optional<Instant> activated() {
        return phones.stream().findFirst().map(Tenure::since);
    }

    /** Returns a copy activated on a new phone, without the old passkey. */
    public Handset on(AccountId key, Bytes sealed, Instant now) {
        List<Tenure> all =
                Stream.concat(phones.stream(), Stream.of(new Tenure(key, now))).toList();
        return new Handset(household, letter, all, Optional.of(sealed), Optional.empty(), isBlocked);
    }

    /** Returns a copy with the passkey replaced or removed. */
    public Handset with(Optional<Passkey> next) {
        return new Handset(household, letter, phones, sealedLetter, next, isBlocked);
    }

    /** Returns a permanently blocked copy. */
    public Handset blocked() {
        return new Handset(household, letter, phones, sealedLetter, passkey, true);
    }
}
