package org.tallystick.examples.municipality.beneficiary;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.DeviceLog;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.ResidentDevices;
import org.tallystick.application.ResidentDevices.CredentialHolder;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.RevokeLetter;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ParentPhones;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * The parents' phones, as {@link ResidentDevices}: a letter is the credential, and its household the owner. Thread-safe; methods
 * block.
 */
public record Handsets(Town town) {
    private static final String ROUTE = "holder";

    /** Returns the devices of a parent's present letter. */
    public DeviceLog stateOf(Addressee addressee) {
        Hash letter = addressee.guardian().letter().hash();
        return town.kit()
                .devices()
                .find(letter)
                .map(Version::value)
                .orElseGet(() -> DeviceLog.unused(letter, addressee.household().id()));
    }

    /** Returns the same without any key. */
    public ParentPhones phonesOf(Addressee addressee) {
        DeviceLog log = stateOf(addressee);
        return new ParentPhones(log.owner(), addressee.guardian().name(), log.isBlocked(), log.views());
    }

    CredentialHolder holderOf(Addressee addressee) {
        Guardian guardian = addressee.guardian();
        return new CredentialHolder(
                guardian.letter().hash(),
                addressee.household().id(),
                town.households().mailRecipientsOf(addressee),
                addressee.address().linesFor(guardian.name()),
                ROUTE);
    }

    /**
     * Finds the parent whose phone a key may contest: the key of the letter, or of any of its phones, recovery codes and notices.
     * The keys of a replaced letter count until the household's next contest, so a thief cannot block every new letter.
     */
    public Optional<Addressee> byAnyCode(AccountId key) {
        return new Printings(town)
                .addresseeOf(key)
                .or(() -> town.kit()
                        .devices()
                        .byKey(key)
                        .flatMap(log -> town.households()
                                .byLetter(new AccountId(log.credential()))
                                .or(() -> isSpent(log) ? Optional.empty() : successorOf(log))));
    }

    /** Finds the parent whose letter has the code of a signed-in resident's own request. */
    public Optional<Addressee> byRequestedCode(String bsn, AccountId code) {
        Printings printings = new Printings(town);
        return printings
                .addresseeOf(code)
                .filter(parent -> parent.bsn().equals(Optional.of(bsn))
                        && printings.isRequested(parent.guardian().letter()));
    }

    private boolean isSpent(DeviceLog replaced) {
        return town.kit().devices().ofOwner(replaced.owner()).stream()
                .flatMap(log -> log.contested().stream())
                .anyMatch(at -> !at.isBefore(replaced.activated().orElseThrow()));
    }

    /** The parent whose letter has taken the place of a replaced one. */
    private Optional<Addressee> successorOf(DeviceLog replaced) {
        AccountId letter = new AccountId(replaced.credential());
        List<Version<Household>> versions = town.dossiers().history(replaced.owner(), Household.class);
        return versions.stream()
                .map(version -> lettersOf(version.value()))
                .filter(letters -> letters.contains(letter))
                .findFirst()
                .flatMap(before -> {
                    Parent parent = Parent.values()[before.indexOf(letter)];
                    return versions.get(0)
                            .value()
                            .guardian(parent)
                            .filter(guardian -> !before.contains(guardian.letter()))
                            .map(guardian -> new Addressee(versions.get(0), parent));
                });
    }

    /** Returns whether a parent's letter has taken the place of another. */
    boolean isReplacement(Addressee addressee) {
        List<AccountId> present = lettersOf(addressee.household().value());
        return town.dossiers().history(addressee.household().id(), Household.class).stream()
                .flatMap(version -> version.value().guardian(addressee.parent()).stream())
                .anyMatch(earlier -> !present.contains(earlier.letter()));
    }

    private static List<AccountId> lettersOf(Household household) {
        return household.parents().stream().map(Guardian::letter).toList();
    }

    /** Immediately revokes a parent's letter and phone, including for entitlements granted later. Idempotent. */
    public void block(Addressee addressee, Clerk clerk) {
        DeviceLog log = stateOf(addressee);
        revokeAround(addressee, clerk, () -> town.kit().devices().block(clerk, log.credential(), log.owner()));
    }

    /** Like {@link #block}, when the parent reports that the phone is not hers. */
    void contest(Addressee addressee, Clerk clerk) {
        DeviceLog log = stateOf(addressee);
        revokeAround(addressee, clerk, () -> town.kit().devices().contest(clerk, log.credential(), log.owner()));
    }

    private void revokeAround(Addressee addressee, Clerk clerk, Runnable filing) {
        revoke(addressee, clerk);
        filing.run();
        revoke(addressee, clerk); // a right may have been granted and opened meanwhile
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

    /** Keys cannot be reused, so each letter for an entitlement needs a new one. */
    static String keyPurposeOf(AccountId right, Letter letter) {
        return right.hash().toHex() + " " + letter.order().toHex();
    }

    /** Whether the parent's phone can get a key for the letter's right: none has had one, or that phone was replaced. */
    boolean isLinkable(Letter letter) {
        return letter.phone()
                .flatMap(card -> town.kit().query(new CardOf(card)))
                .map(card -> card.state() == CardState.MOVED)
                .orElse(true);
    }
}
