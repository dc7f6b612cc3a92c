package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Finds the current versions of households. Safe for use by several threads; methods block. */
public final class Households {
    /** Whose a right is. */
    public record Beneficiary(Version<Household> household, Member member, Scheme scheme) {}

    /** One of the parents of a household. */
    public record Addressee(Version<Household> household, Parent parent) {
        /** The parent's name and letter. */
        public Guardian guardian() {
            return household.value().guardian(parent).orElseThrow();
        }

        /** The members for whom the parent acts. */
        public List<Member> members() {
            return household.value().membersOf(parent);
        }

        /** The rights of those members. */
        public List<AccountId> rights() {
            return members().stream()
                    .flatMap(member -> member.rights().stream())
                    .toList();
        }
    }

    private final Kit kit;

    Households(Kit kit) {
        this.kit = kit;
    }

    /** The household with the office's number. */
    public Optional<Version<Household>> byClientNumber(String number) {
        return first(Household.BY_CLIENT_NUMBER, number);
    }

    /** The household of a member. */
    public Optional<Version<Household>> byBsn(String bsn) {
        return first(Household.BY_BSN, bsn);
    }

    /** Whose a right is; empty once the household is erased. */
    public Optional<Beneficiary> byRight(AccountId right) {
        return first(Household.BY_RIGHT, right)
                .flatMap(household -> household.value().members().stream()
                        .flatMap(member ->
                                member.schemes().stream().map(scheme -> new Beneficiary(household, member, scheme)))
                        .filter(found -> found.member().rightIn(found.scheme()).equals(right))
                        .findFirst());
    }

    /** Whose present letter has this id, whether or not it has been used. */
    public Optional<Addressee> byLetter(AccountId letter) {
        return first(Household.BY_LETTER, letter)
                .flatMap(household -> addressees(household)
                        .filter(addressee -> addressee.guardian().letter().equals(letter))
                        .findFirst());
    }

    /** Whose phone has this key: the one with which it signs in, or that of any right while it is active. */
    public Optional<Addressee> byPhone(AccountId key) {
        return byPhoneCard(key).or(() -> byHandset(key));
    }

    /** Whose phone signs in with this key, unless that is blocked, has moved, or its letter was replaced. */
    public Optional<Addressee> byHandset(AccountId key) {
        return kit.dossiers().lookup(Handset.BY_PHONE, key).stream()
                .filter(handset -> handset.value().isAt(key))
                .flatMap(handset -> byLetter(handset.value().letter()).stream())
                .findFirst();
    }

    private Optional<Addressee> byPhoneCard(AccountId key) {
        return phoneCard(key)
                .map(Card::right)
                .flatMap(right -> first(Household.BY_RIGHT, right)
                        .flatMap(household -> addressees(household)
                                .filter(addressee ->
                                        phoneOf(right, addressee.parent()).equals(Optional.of(key)))
                                .findFirst()));
    }

    /** The active card of this town that a key of a phone is. Reads no dossier. */
    public Optional<Card> phoneCard(AccountId key) {
        return kit.query(new CardOf(key))
                .filter(card -> card.isActive() && card.medium() == Medium.PHONE && isOwn(card.right()));
    }

    /** Other towns issue rights in the same contract, and this town cannot end their cards. */
    private boolean isOwn(AccountId right) {
        return kit.query(new RightOf(right))
                .filter(found -> found.scheme().town().name().equals(kit.responsible()))
                .isPresent();
    }

    /** The number of the order to erase a household, while that can still be called off. */
    public Optional<Long> pendingErasure(Version<Household> household) {
        return kit.query(new EntryOf(household.commitment())).stream()
                .flatMap(entry -> entry.pendingOrders().stream())
                .findFirst();
    }

    /** Whether an erasure waits. Nothing new may be filed about the household then, since it would stay behind. */
    public boolean isBeingErased(Version<Household> household) {
        return pendingErasure(household).isPresent();
    }

    /** The current version, for a change. Refuses the operation with {@code NotFound}, or {@code BeingErased} while an erasure waits. */
    public Version<Household> changeable(Hash id) {
        Version<Household> version = kit.dossiers().get(id, Household.class);
        Operation.require(!isBeingErased(version), "BeingErased");
        return version;
    }

    private Optional<AccountId> phoneOf(AccountId right, Parent parent) {
        return kit.query(new LetterOf(right, parent)).flatMap(Letter::phone);
    }

    private static Stream<Addressee> addressees(Version<Household> household) {
        return Stream.of(Parent.values())
                .limit(household.value().parents().size())
                .map(parent -> new Addressee(household, parent));
    }

    private Optional<Version<Household>> first(Index<Household> index, Object value) {
        return kit.dossiers().lookup(index, value).stream().findFirst();
    }
}
