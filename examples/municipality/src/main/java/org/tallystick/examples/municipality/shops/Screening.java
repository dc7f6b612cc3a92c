package org.tallystick.examples.municipality.shops;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.Staff;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.shops.ShopFindings.Concern;
import org.tallystick.examples.municipality.shops.ShopFindings.Suspicion;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Compares a shop's details with those of other shops, families and staff. Reads all shops, so use it only for orders. */
record Screening(Town town) {
    /** Keeps an order's findings within the dossier size limit. */
    private static final int MAX_PER_KIND = 5;

    /** Returns the current warnings for the details. The auditor's node does not compare with families. */
    List<Suspicion> of(Version<Business> version) {
        Business shop = version.value();
        List<Suspicion> found = new ArrayList<>();
        if (LookAlikes.hasUnusualLetters(shop.name())) {
            found.add(new Suspicion(Concern.UNUSUAL_LETTERS, ""));
        }
        // Read first, so that a concurrently admitted registration appears among the shops.
        List<Version<Business>> registrations = ShopRegister.registrations(town);
        Stream.concat(ShopRegister.all(town).stream(), registrations.stream())
                .filter(other -> !other.id().equals(version.id()))
                .forEach(other -> found.addAll(likenesses(shop, other)));
        if (town.isOperator()) {
            found.addAll(withFamilies(shop));
        }
        found.addAll(withStaff(version));
        return Stream.of(Concern.values())
                .flatMap(concern -> found.stream()
                        .filter(suspicion -> suspicion.concern() == concern)
                        .distinct()
                        .limit(MAX_PER_KIND))
                .toList();
    }

    /** What two shops have in common. */
    static List<Concern> between(Business shop, Business other) {
        List<Concern> shared = new ArrayList<>();
        if (LookAlikes.areAlike(shop.name(), other.name())) {
            shared.add(Concern.SIMILAR_NAME);
        }
        if (shop.chamberNumber().equals(other.chamberNumber())) {
            shared.add(Concern.SAME_NUMBER);
        }
        if (shop.address().house().equals(other.address().house())) {
            shared.add(Concern.SAME_ADDRESS);
        }
        if (shop.account().iban().equals(other.account().iban())) {
            shared.add(Concern.SAME_IBAN);
        }
        return shared;
    }

    private List<Suspicion> likenesses(Business shop, Version<Business> other) {
        List<Concern> shared = new ArrayList<>(between(shop, other.value()));
        if (!shared.isEmpty() && ShopRegister.isSuspended(town, new AccountId(other.id()))) {
            shared.add(Concern.LIKE_SUSPENDED);
        }
        return shared.stream()
                .map(concern -> new Suspicion(concern, other.value().name()))
                .toList();
    }

    private List<Suspicion> withFamilies(Business shop) {
        List<Suspicion> found = new ArrayList<>();
        if (hasFamily(Household.BY_HOUSE, shop.address().house())) {
            found.add(new Suspicion(Concern.FAMILY_ADDRESS, ""));
        }
        if (hasFamily(Household.BY_IBAN, shop.account().iban())) {
            found.add(new Suspicion(Concern.FAMILY_IBAN, ""));
        }
        return found;
    }

    private boolean hasFamily(Index<Household> index, String value) {
        return !town.dossiers().lookup(index, value, 0, 1).versions().isEmpty();
    }

    private List<Suspicion> withStaff(Version<Business> shop) {
        Optional<Hash> owner =
                town.kit().query(new ApprovalsContract.PersonOf(town.id().name(), new AccountId(shop.id())));
        List<Suspicion> found = new ArrayList<>();
        owner.ifPresent(person -> found.add(new Suspicion(
                Concern.STAFF_KEY,
                town.dossiers()
                        .find(person, Staff.StaffName.class)
                        .map(name -> name.value().name())
                        .orElse(""))));
        town.dossiers().all(Staff.StaffName.class, 0, Dossiers.MAX_PAGE).versions().stream()
                .map(officer -> officer.value().name())
                .filter(name -> LookAlikes.areAlike(name, shop.value().account().holder()))
                .forEach(name -> found.add(new Suspicion(Concern.STAFF_NAME, name)));
        return found;
    }

    /** Files the current warnings for a draft, in addition to those of an earlier order. */
    void store(Version<Business> draft, Clerk clerk) {
        Optional<Version<ShopFindings>> earlier = kept(draft);
        ShopFindings all = new ShopFindings(joined(earlier, of(draft)));
        if (!all.suspicions().equals(joined(earlier, List.of()))) {
            clerk.file(earlier.map(old -> old.revise(all)).orElseGet(() -> Edit.create(idFor(draft), all)));
        }
    }

    /** Returns the findings from when the order was prepared, plus current findings while it is open. */
    List<Suspicion> forOrder(Version<Business> version, Summary order) {
        return joined(kept(version), order.state().hasEnded() ? List.of() : of(version));
    }

    private Optional<Version<ShopFindings>> kept(Version<Business> version) {
        return town.dossiers().find(idFor(version), ShopFindings.class);
    }

    /** Returns the id of the findings dossier for a version of a shop. */
    static Hash idFor(Version<Business> version) {
        return Sha256.hash(Bytes.utf8("shop findings " + version.commitment().toHex()));
    }

    private static List<Suspicion> joined(Optional<Version<ShopFindings>> kept, List<Suspicion> more) {
        return Stream.concat(kept.stream().flatMap(old -> old.value().suspicions().stream()), more.stream())
                .distinct()
                .toList();
    }
}
