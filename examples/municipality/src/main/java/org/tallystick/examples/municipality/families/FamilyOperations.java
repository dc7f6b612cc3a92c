package org.tallystick.examples.municipality.families;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.Blob;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.Ground;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Address;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Officers' operations on a single family, and their responses. One officer can block; all other changes need four-eyes approval. */
public final class FamilyOperations {
    private FamilyOperations() {}

    /** Finds at most 50 families by client number, BSN, IBAN, or the beginnings of words in names and address. */
    public record FindFamilies(@MaxBytes(200) String search) implements Operation.Read<List<FoundFamily>> {}

    /** A family in a list of results, with the names of its members. */
    public record FoundFamily(Hash id, String clientNumber, String name, Address address, List<String> members) {}

    /** One family with its rights. */
    public record ShowFamily(Hash id) implements Operation.Read<FamilyView> {}

    /**
     * A family, without its salts.
     *
     * @param version the number of the current one
     * @param hasDraft whether a later version has been drafted, and not adopted
     * @param erasure the number of the order to erase it, while that can be cancelled
     */
    public record FamilyView(
            Hash id,
            int version,
            String clientNumber,
            Address address,
            Optional<String> iban,
            Optional<String> accountHolder,
            int income,
            List<ParentView> parents,
            List<MemberView> members,
            boolean hasDraft,
            Optional<Long> erasure) {}

    /** A person who gets a letter, with the address if it is not that of the family. */
    public record ParentView(Parent parent, String name, Optional<Address> address) {}

    /** A child, or an adult who is one of the parents. */
    public record MemberView(String bsn, String name, LocalDate born, Optional<Parent> self, List<RightView> rights) {}

    /** A right. {@code free} is what is left and not on paper. */
    public record RightView(
            AccountId id,
            Scheme scheme,
            Quantity granted,
            Quantity left,
            Quantity free,
            boolean blocked,
            boolean hasEnded) {}

    /** The grants of a right, and 50 of its payments after skipping some; the newest first. */
    public record RightHistory(AccountId right, int skip) implements Operation.Read<RightStory> {}

    /** The history of an entitlement. */
    public record RightStory(List<GrantView> grants, List<PaymentView> payments, boolean hasMore) {}

    /** The grant, or a correction. */
    public record GrantView(Instant at, Quantity granted, Ground ground) {}

    /** A payment. Its {@code number} is decimal text, and {@code shop} is empty for a bill. */
    public record PaymentView(
            AccountId source,
            String number,
            Instant at,
            String shop,
            Basis basis,
            Booking booking,
            Quantity amount,
            Quantity refunded) {}

    /** The last 20 versions of a family's dossier that have counted, the newest first. */
    public record FamilyHistory(Hash id) implements Operation.Read<List<VersionView>> {}

    /** A version, and the order that adopted it. The kit's {@code ShowChange} has its before and after. */
    public record VersionView(int number, Instant at, Optional<Summary> order) {}

    /**
     * What an officer types of a family.
     *
     * @param address street, number, postcode and place on one line
     */
    public record FamilyForm(
            @MaxBytes(100) String clientNumber,
            @MaxBytes(400) String address,
            int income,
            @MaxItems(2) List<ParentForm> parents,
            @MaxItems(PersonalDetails.MAX_MEMBERS) List<MemberForm> members) {}

    /**
     * A parent.
     *
     * @param address empty for that of the family
     * @param isOtherPerson whether this is not the person who stood in this place, whose letter and phone then stop working
     */
    public record ParentForm(
            @MaxBytes(400) String name, @MaxBytes(400) String address, boolean isOtherPerson) {}

    /** A member. {@code knownAs} is the present BSN of one that the family has already. */
    public record MemberForm(
            Optional<String> knownAs,
            @MaxBytes(60) String bsn,
            @MaxBytes(400) String name,
            LocalDate born,
            Optional<Parent> self) {}

    /** Prepares a family, and the rights that the offers of some schemes give its members. The IBAN may be empty. */
    public record NewFamily(
            FamilyForm family,
            @MaxBytes(60) String iban,
            @MaxItems(8) List<Scheme> schemes) implements Operation.Write<PreparedFamily> {}

    /** The id that a family will have, and its order. */
    public record PreparedFamily(Hash id, Draft order) {}

    /** Prepares the next version after the one that the officer saw. A member with a right cannot be left out. */
    public record EditFamily(Hash id, int version, FamilyForm family) implements Operation.Write<Draft> {}

    /** Prepares the move of a member with all rights. The phones, letters and paper of the old family stop working for them. */
    public record MoveMember(
            Hash from,
            @MaxBytes(9) String bsn,
            @MaxBytes(100) String toClientNumber,
            Optional<Parent> self) implements Operation.Write<Draft> {}

    /** Prepares a right, by default with the amount of the scheme's offer. */
    public record GrantRight(Hash id, @MaxBytes(9) String bsn, Scheme scheme, Optional<Quantity> amount)
            implements Operation.Write<Draft> {}

    /** Prepares a higher or lower grant. */
    public record CorrectRight(AccountId right, Quantity granted, Ground ground) implements Operation.Write<Draft> {}

    /** Blocks entitlements immediately. */
    public record BlockRights(@MaxItems(200) List<AccountId> rights) implements Operation.Write<Void> {}

    /** Prepares an order that unblocks an entitlement. */
    public record LiftBlock(AccountId right) implements Operation.Write<Draft> {}

    /** Prepares an order that refunds a payment in full, at the payee's expense. */
    public record ReversePayment(PaymentId payment) implements Operation.Write<Draft> {}

    /** Lists what currently prevents a family's erasure. */
    public record ErasureObstacles(Hash id) implements Operation.Read<List<Obstacle>> {}

    /** A reason why {@link EraseFamily} is rejected, and the day on which it expires. */
    public record Obstacle(String reason, Optional<LocalDate> until) {}

    /** Prepares the erasure of all versions and drafts of a family's dossier, and of all that it has sent. */
    public record EraseFamily(Hash id) implements Operation.Write<Draft> {}

    /** Prepares an order that cancels a pending erasure; for a family, including everything that it submitted. */
    public record CallOffErasure(long number) implements Operation.Write<Draft> {}

    /** The ledger's orders to erase: 50 of them before a number, the newest first. For the auditor too. */
    public record ListErasures(Optional<Long> before) implements Operation.Read<List<ErasureReceipt>> {}

    /** The proof file of an erasure, which can be checked without the town. For the auditor too. */
    public record ProveErasure(long number) implements Operation.Read<Blob> {}
}
