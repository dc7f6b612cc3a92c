package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.Step;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.EndedAccess.AccessEnd;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Decides who may see and spend a member's entitlements: an adult with an {@link AccessEntry} that allows it and has not
 * {@linkplain EndedAccess ended}. Every operation for a parent asks here. It does not query the population register;
 * {@link AccessRefresher} does that first. Thread-safe; methods block.
 */
public record MemberAccess(Kit kit) {
    /** Returns the members to whom an adult has access. */
    public List<Member> membersOf(Addressee adult) {
        return membersOf(adult.household().value(), adult.parent());
    }

    /** The same for a household that need not be filed yet; empty if it has no such parent. */
    public List<Member> membersOf(Household household, Parent parent) {
        return household.guardian(parent).stream()
                .flatMap(adult -> {
                    Set<Hash> ended =
                            endsOf(adult).stream().map(AccessEnd::entry).collect(Collectors.toSet());
                    return household.members().stream()
                            .filter(member -> household.parentsOnFile(member).contains(parent))
                            .filter(member -> adult.entryFor(member)
                                    .filter(entry -> entry.isAllowed() && !ended.contains(entry.id()))
                                    .isPresent());
                })
                .toList();
    }

    /** Returns the entitlements of those members. */
    public List<AccountId> rightsOf(Addressee adult) {
        return membersOf(adult).stream()
                .flatMap(member -> member.rights().stream())
                .toList();
    }

    /** Whether a parent has access to a member. */
    public boolean allows(Household household, Parent parent, Member member) {
        return membersOf(household, parent).stream().anyMatch(own -> own.salt().equals(member.salt()));
    }

    /** Returns the adults who have access to a member; there may be none. */
    public List<Addressee> adultsOf(Version<Household> household, Member member) {
        return Households.addressees(household)
                .filter(adult -> allows(household.value(), adult.parent(), member))
                .toList();
    }

    /** Returns the adult to whom a card or coupon was sent; empty if that person is no longer on file. */
    public Optional<Addressee> recipientOf(AccountId card) {
        return kit.dossiers().lookup(PaperRecipient.BY_CARD, card).stream()
                .map(Version::value)
                .flatMap(paper -> kit.dossiers().find(paper.household(), Household.class).stream()
                        .flatMap(Households::addressees)
                        .filter(adult -> adult.guardian().person().equals(paper.person())))
                .findFirst();
    }

    /** Returns the calls that revert if the register ends any access of these adults from now on. Every step that opens an entitlement needs them. */
    public Step whileUnchanged(List<Guardian> adults) {
        return new Step(adults.stream()
                .<Call<?>>map(adult -> endedOf(adult)
                        .<Call<?>>map(kit.dossiers()::whileCurrent)
                        .orElseGet(() -> kit.dossiers().whileAbsent(EndedAccess.idOf(adult))))
                .toList());
    }

    /** Returns how the register has ended an adult's present entry for a member. */
    public Optional<AccessEnd> endOf(Guardian adult, Member member) {
        return adult.entryFor(member)
                .flatMap(entry -> endsOf(adult).stream()
                        .filter(end -> end.entry().equals(entry.id()))
                        .findFirst());
    }

    List<AccessEnd> endsOf(Guardian adult) {
        return endedOf(adult).map(version -> version.value().ends()).orElse(List.of());
    }

    Optional<Version<EndedAccess>> endedOf(Guardian adult) {
        return kit.dossiers().find(EndedAccess.idOf(adult), EndedAccess.class);
    }
}
