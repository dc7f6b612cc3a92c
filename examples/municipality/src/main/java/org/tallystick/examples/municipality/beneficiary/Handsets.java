package org.tallystick.examples.municipality.beneficiary;

import java.util.Optional;
import java.util.function.Function;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.RevokeLetter;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Handset;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Reads and updates the activation state of letters. Thread-safe; methods block. */
public record Handsets(Town town) {
    /** Returns a letter's dossier, or empty if the letter is unused. */
    public Optional<Version<Handset>> of(AccountId letter) {
        return town.dossiers().find(idOf(letter), Handset.class);
    }

    /** Returns the letter's state, defaulting to unused. */
    public Handset stateOf(Addressee addressee) {
        return of(addressee.guardian().letter()).map(Version::value).orElseGet(() -> unused(addressee));
    }

    /** Returns an optimistic update of a letter's dossier, which fails after a concurrent change. */
    Edit<Handset> change(Addressee addressee, Function<Handset, Handset> change) {
        AccountId letter = addressee.guardian().letter();
        return of(letter)
                .map(version -> version.revise(change.apply(version.value())))
                .orElseGet(() -> Edit.create(idOf(letter), change.apply(unused(addressee))));
    }

    /** Finds the parent by letter key, or by the key of any phone the letter has been activated on. */
    public Optional<Addressee> byAnyCode(AccountId key) {
        return new Printings(town)
                .addresseeOf(key)
                .or(() -> town.dossiers().lookup(Handset.BY_PHONE, key).stream()
                        .flatMap(handset ->
                                town.households().byLetter(handset.value().letter()).stream())
                        .findFirst());
    }

    /** Immediately revokes a parent's letter and phone, including for entitlements granted later. Idempotent. */
    public void block(Addressee addressee, Clerk clerk) {
        revoke(addressee, clerk);
        if (!stateOf(addressee).isBlocked() && !town.households().isBeingErased(addressee.household())) {
            clerk.file(change(addressee, Handset::blocked));
            revoke(addressee, clerk); // a right may have been granted and opened meanwhile
        }
    }

    private void revoke(Addressee addressee, Clerk clerk) {
        clerk.callEach(addressee.rights().stream()
                .filter(right -> letterOf(addressee, right).isPresent())
                .map(right -> new RevokeLetter(right, addressee.parent()))
                .toList());
    }

    /** Returns the on-chain record of the parent's letter for a right. */
    public Optional<Letter> letterOf(Addressee addressee, AccountId right) {
        return town.kit().query(new LetterOf(right, addressee.parent()));
    }

    /** Letter ids are random, so no secret is needed, and a letter stays blocked if the service key changes. */
    private static Hash idOf(AccountId letter) {
        return Sha256.hash(Bytes.utf8("handset " + letter.hash().toHex()));
    }

    private static Handset unused(Addressee addressee) {
        return Handset.unused(addressee.household().id(), addressee.guardian().letter());
    }
}
