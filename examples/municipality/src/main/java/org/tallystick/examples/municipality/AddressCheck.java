package org.tallystick.examples.municipality;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Step;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.register.PersonField;
import org.tallystick.examples.municipality.register.RegisteredAddress;
import org.tallystick.examples.municipality.register.RegisteredHousehold;
import org.tallystick.examples.municipality.register.RegisteredHousehold.ParentalAuthority;
import org.tallystick.examples.municipality.register.RegisteredPerson;
import org.tallystick.examples.municipality.register.RegisteredPerson.RecordStatus;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Checks in the population register where a code may be sent, since an officer can type any address. A code for a member's
 * entitlements may go to the member's own address, or to that of a parent with authority. For one request; methods block, and
 * reject the operation while the register is unavailable.
 */
public final class AddressCheck {
    /** What the register says about an address. */
    public enum AddressVerdict {
        /** Every member, or a parent of that member, is registered there. */
        CONFIRMED,
        /** The register is not connected, or has no address for a member. */
        UNKNOWN,
        /** A member lives elsewhere, and the addressee is not known as that member's parent at this address. */
        CONTRADICTED
    }

    /**
     * Where a parent's letter goes.
     *
     * @param lines for the envelope; the address is the register's wherever that has the house
     */
    public record Destination(AddressVerdict verdict, List<String> lines) {
        /** Whether a code may be posted there. */
        public boolean isAllowed() {
            return verdict != AddressVerdict.CONTRADICTED;
        }
    }

    private final Town town;
    private final Map<String, RegisteredAddress> addresses = new HashMap<>();

    /** Looks up all members that later calls can name. */
    public AddressCheck(Town town, Collection<Member> members) {
        this.town = town;
        if (town.register().isConnected()) {
            town.register()
                    .persons(members.stream().map(Member::bsn).toList(), PersonField.ADDRESS)
                    .forEach((bsn, person) -> addressOf(person).ifPresent(address -> addresses.put(bsn, address)));
        }
    }

    /** Checks the address on file for a new code. */
    public Destination destination(Addressee addressee, List<Member> members) {
        Address onFile = addressee.address();
        Predicate<String> isHouse = onFile.house()::equals;
        List<RegisteredAddress> found = new ArrayList<>();
        AddressVerdict verdict = check(addressee.bsn(), members, isHouse, found);
        Address printed =
                found.stream().findFirst().map(AddressCheck::toAddress).orElse(onFile);
        return new Destination(verdict, printed.linesFor(addressee.guardian().name()));
    }

    /** Whether the code that a parent already has may open more entitlements. It counts where that code was sent. */
    public boolean mayOpen(Household household, Parent parent, List<Member> members) {
        AccountId letter = household.guardian(parent).orElseThrow().letter();
        Printings printings = new Printings(town);
        Hash sentTo = printings
                .destinationOf(letter)
                .orElseGet(() -> printings.destinationHash(
                        letter, household.addressOf(parent).house()));
        Predicate<String> isHouse =
                house -> printings.destinationHash(letter, house).equals(sentTo);
        return check(household.bsnOf(parent), members, isHouse, new ArrayList<>()) != AddressVerdict.CONTRADICTED;
    }

    /** Returns the step that tells the approver and the auditor of a code for a changed address that is not confirmed. */
    public Optional<Step> flagIfUnverified(
            Addressee addressee, Destination destination, List<AccountId> rights, Clerk clerk) {
        boolean isDoubtful =
                !destination.isAllowed() || (destination.verdict() == AddressVerdict.UNKNOWN && hasNewHouse(addressee));
        return isDoubtful
                ? Optional.of(town.dossiers().adoption(clerk.draft(Edit.create(new UnverifiedMailing(rights)))))
                : Optional.empty();
    }

    private boolean hasNewHouse(Addressee addressee) {
        List<Version<Household>> versions =
                town.dossiers().history(addressee.household().id(), Household.class);
        Household first = versions.get(versions.size() - 1).value();
        return Stream.of(Parent.values())
                .limit(first.parents().size())
                .map(parent -> first.addressOf(parent).house())
                .noneMatch(addressee.address().house()::equals);
    }

    /** Adds the registered addresses that match the house to {@code found}. */
    private AddressVerdict check(
            Optional<String> parentBsn,
            List<Member> members,
            Predicate<String> isHouse,
            List<RegisteredAddress> found) {
        Predicate<RegisteredAddress> matches =
                address -> isHouse.test(toAddress(address).house());
        List<String> known =
                members.stream().map(Member::bsn).filter(addresses::containsKey).toList();
        known.stream().map(addresses::get).filter(matches).forEach(found::add);
        List<String> elsewhere =
                known.stream().filter(bsn -> !matches.test(addresses.get(bsn))).toList();
        if (!elsewhere.isEmpty()) {
            Optional<RegisteredAddress> ofParent = parentBsn
                    .flatMap(bsn -> town.register().household(bsn, PersonField.ADDRESS))
                    .filter(family -> childrenOf(family).containsAll(elsewhere))
                    .flatMap(family -> addressOf(family.person()))
                    .filter(matches);
            if (ofParent.isEmpty()) {
                return AddressVerdict.CONTRADICTED;
            }
            found.add(0, ofParent.get());
        }
        return !known.isEmpty() && known.size() == members.size() ? AddressVerdict.CONFIRMED : AddressVerdict.UNKNOWN;
    }

    private static List<String> childrenOf(RegisteredHousehold family) {
        return family.children().stream()
                .filter(child -> child.authority() != ParentalAuthority.NO)
                .map(child -> child.person().bsn())
                .toList();
    }

    private static Optional<RegisteredAddress> addressOf(RegisteredPerson person) {
        return person.address().filter(address -> person.status() == RecordStatus.CURRENT);
    }

    private static Address toAddress(RegisteredAddress address) {
        return new Address(address.street(), address.number(), address.postcode(), address.place());
    }
}
