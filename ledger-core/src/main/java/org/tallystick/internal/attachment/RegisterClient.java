package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.DueFor;
import org.tallystick.contract.attachments.AttachmentRecords.Duties;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesAbout;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.LogRootOf;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RequireReader;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.StoreLost;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.contract.attachments.AttachmentsContract.WithdrawalsAfter;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** The register of attachments as this node sees it: queries on its last final state, and calls from its account. Thread-safe. */
final class RegisterClient implements HolderStore.Registry {

    private static final Duration CALL_LIFETIME = Duration.ofSeconds(20);
    private static final Duties NO_DUTIES =
            new Duties(new Totals(0, 0, 0), Optional.empty(), StoreMark.NONE, List.of(), 0);

    /** An attachment that this node should hold, with the rules of its class. */
    record Duty(Registration entry, ClassRules rules) {}

    /** An answer that is at least as new as a block. */
    private record DutiesAt(Hash block, Duties duties) {}

    private final AttachmentLink link;
    private final Signer nodeKey;
    private final AccountId account;
    private final HolderRuntime runtime;
    private volatile DutiesAt lastRead = new DutiesAt(Hash.ZERO, NO_DUTIES);

    RegisterClient(AttachmentLink link, Signer nodeKey, HolderRuntime runtime) {
        this.link = link;
        this.nodeKey = nodeKey;
        this.account = AccountCodec.idOf(nodeKey.publicKey());
        this.runtime = runtime;
    }

    /** This node's key. */
    PublicKey self() {
        return nodeKey.publicKey();
    }

    boolean isSelf(Custodian holder) {
        return holder.node().equals(self());
    }

    /** What the register has of this node now. */
    Duties duties() {
        Hash head = link.head().hash();
        DutiesAt known = lastRead;
        if (!known.block().equals(head)) {
            known = new DutiesAt(head, link.hasRegister() ? link.query(new DutiesOf(account)) : NO_DUTIES);
            lastRead = known;
        }
        return known.duties();
    }

    /** The last answer of {@link #duties()}. Never blocks. */
    Duties lastDuties() {
        return lastRead.duties();
    }

    Optional<Registration> entry(Hash commitment) {
        return link.query(new EntryOf(commitment));
    }

    /** One page of the entries, from a number. */
    List<Registration> entriesFrom(long number) {
        return link.query(new EntriesFrom(number));
    }

    /** One page of the withdrawn deposits. */
    List<Withdrawal> withdrawalsAfter(long number) {
        return link.query(new WithdrawalsAfter(number));
    }

    List<Registration> entriesAbout(AccountId subject, Optional<Hash> after) {
        return link.query(new EntriesAbout(subject, after));
    }

    void requireUnerased(Hash commitment) throws IOException {
        if (entry(commitment).flatMap(Registration::erasure).isPresent()) {
            throw new IOException("it has been erased");
        }
    }

    /** The entry, if an account may read it now; otherwise this throws {@link RevertedException} with the reason. */
    Registration requireReader(Hash commitment, AccountId reader, String purpose) {
        return link.query(new RequireReader(commitment, reader, purpose, link.now()));
    }

    /** Empty unless the attachment is registered, not erased, and of a class that this node holds. */
    Optional<Duty> duty(Hash commitment) {
        return entry(commitment)
                .filter(entry -> entry.erasure().isEmpty())
                .map(entry -> new Duty(entry, rules(entry)))
                .filter(duty -> duty.rules().isHeldBy(self()));
    }

    /** The order that came into force in a turn which this node's chain has. */
    ErasureOrder order(long turn) {
        return link.query(new OrderInTurn(turn)).orElseThrow();
    }

    /** The organisations for which an {@link Expire} has an effect now. */
    List<String> dueOrganisations() {
        return link.query(new DueFor(account, link.now()));
    }

    boolean hasLogRoot(long day) {
        return link.query(new LogRootOf(account, day)).isPresent();
    }

    ClassRules rules(Registration entry) {
        return rules(entry.terms().dataClass());
    }

    /** A node that has left the organisation for which the class named it counts as a former holder. */
    ClassRules rules(DataClass dataClass) {
        ClassRules stored = link.query(new RulesOf(dataClass));
        Optional<Directory> members = members();
        ValidatorSet validators = link.validators();
        List<Custodian> holders = stored.holders().stream()
                .map(holder -> AttachmentsContract.isOfItsOrganisation(holder, members, validators)
                        ? holder
                        : asFormer(holder))
                .toList();
        return new ClassRules(stored.days(), stored.callOffHours(), holders, stored.invited(), stored.grants());
    }

    private Custodian asFormer(Custodian holder) {
        Instant until = holder.until().orElseGet(link::now);
        return new Custodian(holder.node(), holder.organisation(), Optional.of(until));
    }

    private Optional<Directory> members() {
        return link.hasMembers() ? Optional.of(link.query(new MembersContract.AllMembers())) : Optional.empty();
    }

    Optional<String> organisationOf(NodeId node) {
        return AttachmentsContract.organisationOf(node, members(), link.validators());
    }

    Optional<String> ownOrganisation() {
        return organisationOf(new NodeId(self()));
    }

    /** The names of all organisations that can have a class. */
    List<String> organisations() {
        Optional<Directory> members = members();
        if (members.isPresent()) {
            return members.get().organisations().stream()
                    .map(Directory.Organisation::name)
                    .toList();
        }
        return link.validators().validators().stream().map(Validator::name).toList();
    }

    /** Completes when the call is final at this node. */
    CompletableFuture<Void> call(Call<?> call) {
        return runtime.onWorker(link.call(nodeKey, call, CALL_LIFETIME));
    }

    @Override
    public CompletableFuture<Boolean> accepts(CheckIn checkIn) {
        return call(checkIn)
                .thenApply(accepted -> true)
                .exceptionallyCompose(Steps.catching(RevertedException.class, reverted -> {
                    if (reverted.reason().equals(Optional.of(new StoreLost()))) {
                        return completedFuture(false);
                    }
                    throw reverted;
                }));
    }

    @Override
    public StoreMark recorded() {
        return duties().store();
    }
}
