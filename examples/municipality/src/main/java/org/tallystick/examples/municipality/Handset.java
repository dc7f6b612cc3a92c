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
 * What has become of one letter: the phone that has used it, and whether it is reported lost. A letter without this dossier is unused.
 * A phone is known by the key with which it signs in, which follows from its recovery code and never reaches the ledger.
 *
 * @param letter its id
 * @param phones those that have had the letter, the present one last
 * @param sealedLetter the letter's code, which only the present phone can read; it opens the rights that are granted later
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

    /** Finds a letter by the key of any phone that it has had. */
    public static final Index<Handset> BY_PHONE = Index.of(
            Handset.class,
            "phone",
            handset -> handset.phones().stream().map(Tenure::key).toList());

    /** Finds a letter by the key of its passkey. */
    public static final Index<Handset> BY_PASSKEY = Index.of(
            Handset.class,
            "passkey",
            handset -> handset.passkey().map(Passkey::key).stream().toList());

    /** A phone, and when it took over. */
    public record Tenure(AccountId key, Instant since) {}

    /**
     * A recovery code that only a passkey opens.
     *
     * @param key the account that follows from the passkey's secret
     * @param sealedCode encrypted in the browser with a key that follows from the same secret
     */
    public record Passkey(AccountId key, @MaxBytes(128) Bytes sealedCode) {}

    /** A letter that no phone has used. */
    public static Handset unused(Hash household, AccountId letter) {
        return new Handset(household, letter, List.of(), Optional.empty(), Optional.empty(), false);
    }

    /** Whether a key is that of the phone that works now. */
    public boolean isAt(AccountId key) {
        return !isBlocked
                && !phones.isEmpty()
                && phones.get(phones.size() - 1).key().equals(key);
    }

    /** When the letter was used. */
    public Optional<Instant> activated() {
        return phones.stream().findFirst().map(Tenure::since);
    }

    /** The same on a further phone, which the old passkey does not open. */
    public Handset on(AccountId key, Bytes sealed, Instant now) {
        List<Tenure> all =
                Stream.concat(phones.stream(), Stream.of(new Tenure(key, now))).toList();
        return new Handset(household, letter, all, Optional.of(sealed), Optional.empty(), isBlocked);
    }

    /** The same with another passkey, or none. */
    public Handset with(Optional<Passkey> next) {
        return new Handset(household, letter, phones, sealedLetter, next, isBlocked);
    }

    /** The same, blocked for good. */
    public Handset blocked() {
        return new Handset(household, letter, phones, sealedLetter, passkey, true);
    }
}
