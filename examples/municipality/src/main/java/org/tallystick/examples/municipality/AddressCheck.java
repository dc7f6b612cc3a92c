package org.tallystick.examples.municipality;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Step;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.register.PersonField;
import org.tallystick.examples.municipality.register.RegisteredHousehold;
import org.tallystick.examples.municipality.register.RegisteredHousehold.ParentalAuthority;
import org.tallystick.examples.municipality.register.RegisteredHousehold.RegisteredChild;
import org.tallystick.examples.municipality.register.RegisteredPerson;
import org.tallystick.examples.municipality.register.RegisteredPerson.RecordStatus;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Checks in the population register who may get access to a member's entitlements, since an officer can type any address or BSN.
 * Every order that posts a code, or opens an entitlement for an existing code, must ask it. Access may go to:
 *
 * <ul>
 *   <li>the member's registered dwelling;
 *   <li>a parent with authority, at that parent's registered dwelling or after signing in;
 *   <li>for a member whom the register does not know, a recipient that {@link RecipientHistory} finds settled.
 * </ul>
 *
 * <p>For one request; methods block, and reject the operation while the register is unavailable.
 */
public final class AddressCheck {
    /** What the register says about an address. */
    public enum AddressVerdict {
        /** Every member, or a parent of that member, is registered there. */
        CONFIRMED,
        /** The register is not connected, or has no address for a member. The address on file is settled. */
        UNKNOWN,
        /** The address depends on a change by officers that is still in its notice period, or that the family has disputed. */
        PENDING,
        /** A member lives elsewhere, and the addressee is not known as that member's parent at this address. */
        CONTRADICTED
    }

    /**
     * Where a parent's letter goes.
     *
     * @param address in the register's spelling wherever that has the dwelling
     */
    public record Destination(AddressVerdict verdict, Address address) {
        /** Whether a code may be posted there. */
        public boolean isAllowed() {
            return verdict == AddressVerdict.CONFIRMED || verdict == AddressVerdict.UNKNOWN;
        }
    }

    private final Town town;
    private final Printings printings;
    private final RecipientHistory history;
    private final Map<String, RegisteredPerson> persons;
    private final Map<String, Optional<RegisteredHousehold>> families = new HashMap<>();

    /** Looks up all members that later calls can name. */
    public AddressCheck(Town town, Collection<Member> members) {
        this.town = town;
        this.printings = new Printings(town);
        this.history = new RecipientHistory(town);
        this.persons = town.register().isConnected()
                ? town.register().persons(members.stream().map(Member::bsn).toList(), PersonField.ADDRESS)
                : Map.of();
    }

    /** Returns the envelope for one notice to a parent; see {@link #noticeAddress}. */
    public static List<String> noticeLines(Town town, Addressee addressee) {
        return new AddressCheck(town, addressee.members())
                .noticeAddress(addressee)
                .linesFor(addressee.guardian().name());
    }

    /**
     * Returns where to send a letter that lets a parent detect misuse. That is the register's address of the parent or of a member,
     * preferably the one on file. The text on file counts only if the register knows none.
     */
    public Address noticeAddress(Addressee addressee) {
        List<Member> members = addressee.members().stream()
                .filter(member -> !member.schemes().isEmpty())
                .toList();
        List<Address> ofMembers =
                members.stream().flatMap(member -> addressOf(member).stream()).toList();
        return ofMembers.stream()
                .filter(address -> isSameDwelling(address, addressee.address()))
                .findFirst()
                .or(() -> members.stream()
                        .filter(member -> addressOf(member).isPresent())
                        .flatMap(member -> addressOfParent(addressee.bsn(), member).stream())
                        .findFirst())
                .or(() -> ofMembers.stream().findFirst())
                .orElse(addressee.address());
    }

    /** Checks the address on file for a new code. */
    public Destination destination(Addressee addressee, List<Member> members) {
        return destination(addressee.household().value(), addressee.parent(), members);
    }

    private Destination destination(Household household, Parent parent, List<Member> members) {
        Address onFile = household.addressOf(parent);
        List<Member> known =
                members.stream().filter(member -> addressOf(member).isPresent()).toList();
        List<Address> confirmed = known.stream()
                .flatMap(member -> addressOf(member)
                        .filter(own -> isSameDwelling(own, onFile))
                        .or(() -> addressOfParent(household.bsnOf(parent), member))
                        .filter(address -> isSameDwelling(address, onFile))
                        .stream())
                .toList();
        if (confirmed.size() < known.size()) {
            return secretAddressOf(household.bsnOf(parent), members)
                    .map(secret -> new Destination(AddressVerdict.CONFIRMED, secret))
                    .orElse(new Destination(AddressVerdict.CONTRADICTED, onFile));
        }
        Address printed = confirmed.stream().findFirst().orElse(onFile);
        Predicate<LetterRecipient> isOnFile =
                then -> then.address().normalised().equals(onFile.normalised());
        if (!members.stream().allMatch(member -> isRegistered(member) || isSettled(member, isOnFile))) {
            return new Destination(AddressVerdict.PENDING, printed);
        }
        boolean areAllKnown = !known.isEmpty() && known.size() == members.size();
        return new Destination(areAllKnown ? AddressVerdict.CONFIRMED : AddressVerdict.UNKNOWN, printed);
    }

    /** Officers can neither see nor type a secret address, so the register's counts for a parent who may act for all members. */
    private Optional<Address> secretAddressOf(Optional<String> parentBsn, List<Member> members) {
        return parentBsn
                .filter(bsn -> members.stream()
                        .allMatch(member -> isRegistered(member)
                                && (member.bsn().equals(bsn)
                                        || addressOfParent(parentBsn, member).isPresent())))
                .flatMap(this::familyOf)
                .map(RegisteredHousehold::person)
                .filter(RegisteredPerson::isSecret)
                .flatMap(AddressCheck::currentAddressOf);
    }

    /**
     * Whether the code that a parent already has may open a further entitlement of a member. It counts who got that code, which no
     * later edit changes. A code that already serves the member follows the family when it moves house.
     */
    public boolean mayOpen(Household household, Parent parent, Member member) {
        AccountId letter = household.guardian(parent).orElseThrow().letter();
        if (serves(letter, parent, member)
                && destination(household, parent, List.of(member)).isAllowed()) {
            return true;
        }
        Optional<Hash> recipient = printings.destinationOf(letter);
        Predicate<Address> wasSentTo =
                address -> recipient.equals(Optional.of(printings.destinationHash(letter, address)));
        Optional<String> bsn = household.bsnOf(parent);
        boolean wasRequestedByParent =
                bsn.isPresent() && recipient.equals(Optional.of(printings.residentHash(letter, bsn.get())));
        boolean isContradicted = addressOf(member).filter(wasSentTo.negate()).isPresent()
                && !(wasRequestedByParent && mayActFor(bsn.get(), member))
                && addressOfParent(bsn, member).filter(wasSentTo).isEmpty();
        return !isContradicted
                && (isRegistered(member)
                        || isSettled(member, then -> then.letter().equals(letter) || wasSentTo.test(then.address())));
    }

    private boolean serves(AccountId letter, Parent parent, Member member) {
        Optional<AccountId> code = printings.codeOf(letter);
        return member.rights().stream()
                .flatMap(right -> town.kit().query(new LetterOf(right, parent)).stream())
                .anyMatch(current -> code.equals(Optional.of(current.key())));
    }

    /** Whether the register shows the member as this person, her partner, or a child for whom she may act. */
    public boolean mayActFor(String bsn, Member member) {
        return familyOf(bsn).stream()
                .flatMap(family -> Stream.of(Stream.of(family.person()), family.partner().stream(), childrenOf(family)))
                .flatMap(Function.identity())
                .anyMatch(person -> person.bsn().equals(member.bsn()));
    }

    /** Rejects the operation with {@code NotCurrentInRegister} if a member has died or emigrated, and with {@code UnknownToRegister} for an unknown BSN. */
    public void requireCurrent(Member member) {
        RegisteredPerson person = persons.get(member.bsn());
        Operation.require(
                person != null || town.register().acceptsUnknownPersons(), "UnknownToRegister", "name", member.name());
        Operation.require(
                person == null || person.status() == RecordStatus.CURRENT,
                "NotCurrentInRegister",
                "name",
                member.name());
    }

    /** Rejects the operation with {@code NotParentInRegister} if the register contradicts every parent of a member. */
    public void requireBelongsTo(Household household, Member member) {
        boolean isPossible = household.parentsOf(member).stream()
                .anyMatch(parent ->
                        destination(household, parent, List.of(member)).verdict() != AddressVerdict.CONTRADICTED);
        Operation.require(isPossible, "NotParentInRegister", "name", member.name());
    }

    /** Returns the step that tells the approver and the auditor of a code for a changed address that is not confirmed. */
    public Optional<Step> flagIfUnverified(
            Addressee addressee, Destination destination, List<AccountId> rights, Clerk clerk) {
        boolean isDoubtful = !destination.isAllowed()
                || (destination.verdict() == AddressVerdict.UNKNOWN && hasNewAddress(addressee));
        return isDoubtful
                ? Optional.of(town.dossiers().adoption(clerk.draft(Edit.create(new UnverifiedMailing(rights)))))
                : Optional.empty();
    }

    private boolean hasNewAddress(Addressee addressee) {
        List<Version<Household>> versions =
                town.dossiers().history(addressee.household().id(), Household.class);
        Household first = versions.get(versions.size() - 1).value();
        return Stream.of(Parent.values())
                .limit(first.parents().size())
                .map(parent -> first.addressOf(parent).normalised())
                .noneMatch(addressee.address().normalised()::equals);
    }

    /** Officers can correct an unknown BSN, and could enter that of a child at the address they want. */
    private boolean isRegistered(Member member) {
        return addressOf(member).isPresent()
                && history.isSettled(member, (household, then) -> then.bsn().equals(member.bsn()));
    }

    /** A parent's letter and address in some version of a household. */
    private record LetterRecipient(AccountId letter, Address address) {}

    private boolean isSettled(Member member, Predicate<LetterRecipient> isRecipient) {
        return history.isSettled(
                member,
                (household, then) -> household.parentsOf(then).stream()
                        .map(parent -> new LetterRecipient(
                                household.guardian(parent).orElseThrow().letter(), household.addressOf(parent)))
                        .anyMatch(isRecipient));
    }

    private Optional<Address> addressOf(Member member) {
        return Optional.ofNullable(persons.get(member.bsn())).flatMap(AddressCheck::currentAddressOf);
    }

    /** Empty unless the register shows the member as a child for whom this person may act. */
    private Optional<Address> addressOfParent(Optional<String> bsn, Member member) {
        return bsn.flatMap(this::familyOf)
                .filter(family ->
                        childrenOf(family).anyMatch(child -> child.bsn().equals(member.bsn())))
                .flatMap(family -> currentAddressOf(family.person()));
    }

    private Optional<RegisteredHousehold> familyOf(String bsn) {
        return town.register().isConnected()
                ? families.computeIfAbsent(bsn, any -> town.register().household(bsn, PersonField.ADDRESS))
                : Optional.empty();
    }

    private static Stream<RegisteredPerson> childrenOf(RegisteredHousehold family) {
        return family.children().stream()
                .filter(child -> child.authority() != ParentalAuthority.NO)
                .map(RegisteredChild::person);
    }

    private static boolean isSameDwelling(Address first, Address second) {
        return first.dwelling().equals(second.dwelling());
    }

    private static Optional<Address> currentAddressOf(RegisteredPerson person) {
        return person.address()
                .filter(address -> person.status() == RecordStatus.CURRENT)
                .map(address -> new Address(address.street(), address.number(), address.postcode(), address.place()));
    }
}
