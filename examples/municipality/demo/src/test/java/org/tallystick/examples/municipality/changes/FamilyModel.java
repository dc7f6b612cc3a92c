package org.tallystick.examples.municipality.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Households;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.changes.ModelParent.AccessState;
import org.tallystick.examples.municipality.changes.ModelParent.MemberState;
import org.tallystick.examples.municipality.changes.ModelPerson.Residence;
import org.tallystick.model.Hash;

/**
 * The rules of {@code docs/kindpakket.md}, written independently of the code that implements them. From the town, it takes only who is on
 * file in which household, and whether an order has started access where the rules leave that open.
 */
final class FamilyModel {
    /** What the register's facts mean for a parent's access to a member. */
    enum Verdict {
        CONFIRMS,
        NEEDS_OFFICER,
        ENDS
    }

    /** What an approved order does to a parent's access to a member. */
    enum Effect {
        NONE,
        MAY_START,
        STARTS,
        REFUSES
    }

    /** A parent, who need not be on file yet, and a member. */
    record Pair(ModelPerson adult, boolean hasBsn, ModelPerson member) {}

    /** The register's facts when an order was prepared. */
    record Snapshot(int step, Map<Pair, Verdict> verdicts, Map<ModelPerson, List<ModelPerson>> housemates) {
        Verdict verdict(ModelParent parent, ModelPerson member) {
            return verdicts.getOrDefault(new Pair(parent.person, parent.hasBsn, member), Verdict.ENDS);
        }
    }

    /** The effect of an order beyond that of every change to a household. */
    interface Intent {
        Intent NONE = (parent, member, verdict) -> Effect.NONE;

        Effect on(ModelParent parent, ModelPerson member, Verdict verdict);
    }

    final List<ModelPerson> persons = new ArrayList<>();
    final List<ModelParent> parents = new ArrayList<>();

    /** Whom the office means by a name that it has filed without a BSN. */
    final Map<String, ModelPerson> filedNames = new HashMap<>();

    boolean isRegisterAvailable = true;
    int step;
    private final Supplier<LocalDate> today;

    /** A refusal stays with the child, under the adult's BSN, in every household. */
    private final Set<Pair> refusals = new HashSet<>();

    FamilyModel(Supplier<LocalDate> today) {
        this.today = today;
    }

    boolean isAdult(ModelPerson person) {
        return !person.eighteenthBirthday().isAfter(today.get());
    }

    ModelPerson person(String bsn) {
        return persons.stream()
                .filter(person -> person.bsn().equals(bsn))
                .findFirst()
                .orElseThrow();
    }

    List<ModelParent> parentsIn(Hash household) {
        return parents.stream()
                .filter(parent -> parent.household.equals(household) && parent.place.isPresent())
                .sorted(Comparator.comparing(parent -> parent.place.orElseThrow()))
                .toList();
    }

    List<ModelParent> rolesOf(ModelPerson person) {
        return parents.stream().filter(parent -> parent.person == person).toList();
    }

    Verdict verdict(ModelPerson adult, ModelPerson member) {
        Verdict byResidence = member.residence == Residence.TOWN ? Verdict.CONFIRMS : Verdict.NEEDS_OFFICER;
        if (adult.isDead || member.isDead) {
            return Verdict.ENDS;
        } else if (isAdult(member)) {
            return adult == member ? byResidence : Verdict.ENDS;
        } else if (member.residence == Residence.ABROAD) {
            return Verdict.NEEDS_OFFICER;
        } else if (member.isAuthorityUndetermined) {
            return member.parents.contains(adult) ? Verdict.NEEDS_OFFICER : Verdict.ENDS;
        }
        return member.holdersOfAuthority.contains(adult) ? byResidence : Verdict.ENDS;
    }

    private List<ModelPerson> adultsLivingWith(ModelPerson child) {
        return persons.stream()
                .filter(person -> !person.isDead && isAdult(person) && person.house == child.house)
                .filter(person -> person.residence != Residence.ABROAD)
                .toList();
    }

    private Verdict verdictWithoutBsn(ModelPerson adult, ModelPerson member) {
        List<ModelPerson> housemates = adultsLivingWith(member);
        boolean isConfirmed = !isAdult(member)
                && housemates.contains(adult)
                && housemates.stream().allMatch(housemate -> verdict(housemate, member) == Verdict.CONFIRMS);
        return isConfirmed ? Verdict.CONFIRMS : Verdict.ENDS;
    }

    private boolean isContradicted(ModelParent parent, ModelPerson member) {
        return verdict(parent.person, member) == Verdict.ENDS
                || (!parent.hasBsn
                        && parent.members.get(member).housemates.stream()
                                .anyMatch(housemate -> verdict(housemate, member) == Verdict.ENDS
                                        || !adultsLivingWith(member).contains(housemate)));
    }

    Snapshot snapshot() {
        Snapshot snapshot = new Snapshot(step, new HashMap<>(), new HashMap<>());
        for (ModelPerson member : persons) {
            snapshot.housemates().put(member, adultsLivingWith(member));
            for (ModelPerson adult : persons) {
                snapshot.verdicts().put(new Pair(adult, true, member), verdict(adult, member));
                snapshot.verdicts().put(new Pair(adult, false, member), verdictWithoutBsn(adult, member));
            }
        }
        return snapshot;
    }

    /** Follows a change in the register, of which the town need not know yet. */
    void followRegister() {
        for (ModelParent parent : parents) {
            parent.membersWith(AccessState.OPEN::equals).stream()
                    .filter(member -> isContradicted(parent, member))
                    .forEach(member -> parent.setState(member, AccessState.MAY_HAVE_ENDED));
        }
    }

    /** Follows a moment at which the town must consult the register about a household. */
    void check(Hash household) {
        for (ModelParent parent : parentsIn(household)) {
            for (ModelPerson member : parent.membersWith(AccessState::mayWork)) {
                if (isRegisterAvailable && isContradicted(parent, member)) {
                    parent.setState(member, AccessState.ENDED);
                    parent.members.get(member).endedAtStep = step;
                }
            }
        }
    }

    /**
     * Follows an order that has changed a household.
     *
     * @param hasStarted asks the town, for {@link Effect#MAY_START}
     */
    void adopt(
            Version<Household> version,
            Snapshot prepared,
            Intent intent,
            BiPredicate<ModelParent, ModelPerson> hasStarted) {
        List<ModelPerson> members = version.value().members().stream()
                .map(member -> person(member.bsn()))
                .toList();
        placeParents(version);
        for (ModelParent parent : parentsIn(version.id())) {
            List.copyOf(parent.members.keySet()).stream()
                    .filter(member -> !members.contains(member))
                    .forEach(parent::remove);
            for (ModelPerson member : members) {
                Effect effect = effectOn(parent, member, prepared, intent);
                if (effect == Effect.REFUSES) {
                    parent.setState(member, AccessState.REFUSED);
                    if (parent.hasBsn) {
                        refusals.add(pairOf(parent, member));
                    }
                } else if (effect == Effect.STARTS || (effect == Effect.MAY_START && hasStarted.test(parent, member))) {
                    if (!parent.stateOf(member).mayWork()) {
                        parent.members.get(member).housemates =
                                prepared.housemates().get(member);
                    }
                    parent.setState(member, AccessState.OPEN);
                    refusals.remove(pairOf(parent, member));
                }
            }
        }
        followRegister();
    }

    private static Pair pairOf(ModelParent parent, ModelPerson member) {
        return new Pair(parent.person, parent.hasBsn, member);
    }

    private Effect effectOn(ModelParent parent, ModelPerson member, Snapshot prepared, Intent intent) {
        boolean isNew = parent.members.putIfAbsent(member, new MemberState()) == null;
        if (isNew && refusals.contains(pairOf(parent, member))) {
            return Effect.REFUSES;
        }
        boolean hasReturned = isNew && parent.formerMembers.contains(member);
        Verdict verdict = prepared.verdict(parent, member);
        Effect intended = intent.on(parent, member, verdict);
        if (parent.members.get(member).endedAtStep > prepared.step() && intended != Effect.REFUSES) {
            return Effect.NONE;
        } else if (intended != Effect.NONE) {
            return intended;
        } else if (hasReturned) {
            return Effect.MAY_START;
        } else if (verdict != Verdict.CONFIRMS || parent.stateOf(member) != AccessState.NOT_STARTED) {
            return Effect.NONE;
        }
        return isNew && parent.hasBsn ? Effect.STARTS : Effect.MAY_START;
    }

    private void placeParents(Version<Household> version) {
        Map<ModelParent, Parent> places = new HashMap<>();
        for (Addressee addressee : Households.addressees(version).toList()) {
            ModelParent parent = parentFor(addressee);
            addressee
                    .bsn()
                    .ifPresent(bsn -> assertThat(person(bsn))
                            .as("the holder of the BSN of %s", parent)
                            .isSameAs(parent.person));
            parent.hasBsn = addressee.bsn().isPresent();
            places.put(parent, addressee.parent());
        }
        for (ModelParent parent : parents.stream()
                .filter(known -> known.household.equals(version.id()))
                .toList()) {
            Optional<Parent> next = Optional.ofNullable(places.get(parent));
            if (!next.equals(parent.place)) {
                parent.revokePhone();
            }
            if (next.isEmpty()) {
                List.copyOf(parent.members.keySet()).forEach(parent::remove);
            }
            parent.place = next;
        }
    }

    private ModelParent parentFor(Addressee addressee) {
        Guardian guardian = addressee.guardian();
        Hash household = addressee.household().id();
        return parents.stream()
                .filter(known -> known.household.equals(household) && known.id.equals(guardian.person()))
                .findFirst()
                .orElseGet(() -> {
                    ModelPerson person =
                            addressee.bsn().map(this::person).orElseGet(() -> filedNames.get(guardian.name()));
                    ModelParent added = new ModelParent(
                            person,
                            household,
                            guardian.person(),
                            addressee.bsn().isPresent());
                    parents.add(added);
                    return added;
                });
    }
}
