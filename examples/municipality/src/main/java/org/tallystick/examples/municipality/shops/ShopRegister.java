package org.tallystick.examples.municipality.shops;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopOf;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.model.AccountId;

/** Looks up shops and registrations. All methods block. */
final class ShopRegister {
    private ShopRegister() {}

    /** All admitted shops. */
    static List<Version<Business>> all(Town town) {
        return Versions.collectPages(after -> town.dossiers().all(Business.class, after, Dossiers.MAX_PAGE));
    }

    /** Returns the pending registrations, oldest first. */
    static List<Version<Business>> registrations(Town town) {
        return Versions.collectPages(after -> town.dossiers().drafts(Business.class, after, Dossiers.MAX_PAGE)).stream()
                .filter(draft -> town.shop(new AccountId(draft.id())).isEmpty())
                .toList();
    }

    /** Returns the pending registration, if any, of an account that is not yet a shop. */
    static Optional<Version<Business>> registration(Town town, AccountId account) {
        return town.dossiers()
                .draftOf(account.hash(), Business.class)
                .filter(draft -> town.shop(account).isEmpty());
    }

    /** Returns a shop's current details, falling back to its latest registration at any stage. */
    static Optional<Version<Business>> latest(Town town, AccountId account) {
        return town.shop(account)
                .or(() -> town.dossiers().version(account.hash(), filed(town, account), Business.class));
    }

    /** How many versions have been filed for an account. */
    static int filed(Town town, AccountId account) {
        return town.kit()
                .query(new DossierContract.HeadOf(idOf(town, account)))
                .map(DossierContract.DossierHead::filed)
                .orElse(0);
    }

    private static DossierContract.DossierId idOf(Town town, AccountId account) {
        return new DossierContract.DossierId(town.id().name(), account.hash());
    }

    static boolean isSuspended(Town town, AccountId account) {
        return town.kit().query(new ShopOf(town.id(), account)).suspended();
    }

    /** Returns the display name, or a prefix of the account id if the dossier is erased. */
    static String nameOf(Town town, AccountId account) {
        return latest(town, account)
                .map(shop -> shop.value().name())
                .orElseGet(() -> account.hash().shortHex());
    }
}
