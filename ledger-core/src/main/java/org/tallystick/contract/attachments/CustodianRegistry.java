package org.tallystick.contract.attachments;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasks;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.HolderWord;
import org.tallystick.contract.attachments.AttachmentRecords.LossDeclared;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.attachments.AttachmentRecords.OutOfBounds;
import org.tallystick.contract.attachments.AttachmentRecords.StoreLost;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentRecords.UnknownClass;
import org.tallystick.contract.attachments.AttachmentRecords.Word;
import org.tallystick.contract.attachments.AttachmentRecords.WrongWord;
import org.tallystick.model.AccountId;
import org.tallystick.model.PublicKey;

/**
 * Tracks the nodes' signed declarations: consent, store identity and erasure confirmations. This class alone determines who is
 * a custodian: a node that a class lists and that also consents.
 */
record CustodianRegistry(
        StateMap<AccountId, HolderStatus> nodes,
        StateMap<OfNode, Word> confirmations,
        StateMap<DataClass, StoredClass> classes,
        AttachmentCounters totals) {
    /** Maximum number of current and former custodians per class. */
    static final int MAX_CUSTODIANS = 64;

    /** Withdrawn consents are retained, because orders must list former custodians. */
    private static final int MAX_CONSENTS_EVER = 4 * AttachmentRecords.MAX_CONSENTS;

    /** A node's consent to store for an organisation, and when it was withdrawn. */
    record Consent(String organisation, Optional<Instant> until) {}

    /**
     * A node that a class has named.
     *
     * @param confirmed the last turn that it has confirmed
     * @param store as of its last check-in
     * @param lastLoss when its operator last declared a store lost
     * @param consents present and ended ones
     * @param revisions rises when it may have become a custodian of earlier entries, so that it reads the register again
     */
    record HolderStatus(
            long confirmed, StoreMark store, Optional<Instant> lastLoss, List<Consent> consents, long revisions) {
        static final HolderStatus INVITED = new HolderStatus(0, StoreMark.NONE, Optional.empty(), List.of(), 0);

        HolderStatus revised() {
            return new HolderStatus(confirmed, store, lastLoss, consents, revisions + 1);
        }

        HolderStatus confirmedUpTo(long turn) {
            return new HolderStatus(turn, store, lastLoss, consents, revisions);
        }

        List<String> holdsFor() {
            return consents.stream()
                    .filter(consent -> consent.until().isEmpty())
                    .map(Consent::organisation)
                    .toList();
        }

        /** Returns the longest-lasting consent for an organisation. */
        Optional<Consent> consentFor(String organisation) {
            return consents.stream()
                    .filter(consent -> consent.organisation().equals(organisation)
                            || consent.organisation().equals(AttachmentRecords.EVERY_ORGANISATION))
                    .max(Comparator.comparing(consent -> consent.until().orElse(Instant.MAX)));
        }
    }

    /** Returns the node as a former custodian, preserving any earlier end time. */
    static Custodian endedBy(Custodian custodian, Instant end) {
        return new Custodian(
                custodian.node(),
                custodian.organisation(),
                Optional.of(custodian.until().filter(end::isAfter).orElse(end)));
    }

    /** Lets a node check in. */
    void invite(CallContext context, PublicKey node) {
        nodes.update(context, AccountCodec.idOf(node), HolderStatus.INVITED, same -> same);
    }

    /** Triggers a registry rescan on a consenting node that is added to an existing class. */
    void onAddedToClass(CallContext context, PublicKey node, DataClass dataClass) {
        AccountId account = AccountCodec.idOf(node);
        HolderStatus status = nodes.get(context, account).orElseThrow();
        Optional<Consent> consent = status.consentFor(dataClass.organisation());
        if (consent.isPresent() && consent.get().until().isEmpty()) {
            nodes.put(context, account, status.revised());
        }
    }

    StoredClass stored(StateReader state, DataClass dataClass) throws ContractRevert {
        return classes.get(state, dataClass).orElseThrow(() -> new ContractRevert(new UnknownClass(dataClass)));
    }

    /** Combines a data class's assigned nodes with their signed consents. */
    ClassRules rules(StateReader state, DataClass dataClass) throws ContractRevert {
        StoredClass stored = stored(state, dataClass);
        List<Custodian> custodians = new ArrayList<>();
        List<Custodian> invited = new ArrayList<>();
        for (Custodian named : stored.nodes()) {
            Optional<Consent> consent = consentOf(state, named, dataClass);
            Optional<Instant> withdrawn = consent.flatMap(Consent::until);
            if (consent.isPresent()) {
                custodians.add(withdrawn.map(end -> endedBy(named, end)).orElse(named));
            }
            boolean consents = consent.isPresent() && withdrawn.isEmpty();
            if (named.until().isEmpty() && !consents) {
                invited.add(named);
            }
        }
        return new ClassRules(stored.days(), stored.cancellationHours(), custodians, invited, stored.grants());
    }

    /** Returns a node's current or withdrawn consent for a class; empty if it never consented. */
    Optional<Consent> consentOf(StateReader state, Custodian named, DataClass dataClass) {
        return nodes.get(state, AccountCodec.idOf(named.node()))
                .flatMap(node -> node.consentFor(dataClass.organisation()));
    }

    CustodianTasks duties(StateReader state, AccountId node) {
        Optional<HolderStatus> found = nodes.get(state, node);
        HolderStatus status = found.orElse(HolderStatus.INVITED);
        return new CustodianTasks(
                totals.get(state),
                found.map(HolderStatus::confirmed),
                status.store(),
                status.holdsFor(),
                status.revisions());
    }

    private HolderStatus sender(CallContext context) throws ContractRevert {
        return nodes.get(context, context.sender()).orElseThrow(() -> new ContractRevert(new WrongWord()));
    }

    void checkIn(CheckIn call, CallContext context) throws ContractRevert {
        HolderStatus old = sender(context);
        if (!call.store().continues(old.store()) && !call.lossDeclared()) {
            throw new ContractRevert(new StoreLost());
        }
        // An operator may leave the declaration in the settings; it applies only to the check-in that changes the
        // store.
        boolean isRepeated =
                call.store().id().equals(old.store().id()) && call.store().continues(old.store());
        Optional<Instant> lastLoss = old.lastLoss();
        if (call.lossDeclared() && !isRepeated) {
            lastLoss = Optional.of(context.timestamp());
            context.emit(new LossDeclared(context.sender()));
        }
        HolderStatus next = new HolderStatus(
                old.confirmed(),
                call.store(),
                lastLoss,
                consents(old, call.holdsFor(), context.timestamp()),
                old.revisions());
        boolean consentsChanged = !next.holdsFor().equals(old.holdsFor());
        nodes.put(context, context.sender(), consentsChanged ? next.revised() : next);
    }

    /** Returns the consents listed in a check-in, followed by earlier ones that it terminates or that have already ended. */
    private static List<Consent> consents(HolderStatus old, List<String> holdsFor, Instant now) throws ContractRevert {
        List<Consent> consents = new ArrayList<>();
        for (String organisation : holdsFor.stream().distinct().toList()) {
            consents.add(new Consent(organisation, Optional.empty()));
        }
        for (Consent before : old.consents()) {
            if (!holdsFor.contains(before.organisation())) {
                consents.add(new Consent(
                        before.organisation(), Optional.of(before.until().orElse(now))));
            }
        }
        if (consents.size() > MAX_CONSENTS_EVER) {
            throw new ContractRevert(new OutOfBounds(MAX_CONSENTS_EVER));
        }
        return consents;
    }

    /** Records the sender's confirmation of all orders up to an existing sequence number. */
    void confirm(long turn, CallContext context) throws ContractRevert {
        HolderStatus old = sender(context);
        if (turn > old.confirmed()) {
            nodes.put(context, context.sender(), old.confirmedUpTo(turn));
            Word confirmation = new Word(context.timestamp(), context.transactionId(), old.lastLoss());
            confirmations.put(context, new OfNode(context.sender(), turn), confirmation);
        }
    }

    /**
     * Returns a custodian's first confirmation that covers an order. A loss counts unless it was declared before the
     * attachments existed.
     */
    HolderWord confirmationOf(StateReader state, Custodian custodian, ErasureOrder order) {
        if (order.status() != OrderStatus.ACTIVE) {
            return new HolderWord(custodian, Optional.empty(), Optional.empty());
        }
        AccountId node = AccountCodec.idOf(custodian.node());
        OfNode turnBefore = new OfNode(node, order.turn() - 1);
        Optional<Word> confirmation = confirmations.entries(state).under(node).after(turnBefore).first(1).stream()
                .findFirst()
                .map(StateMap.Entry::value);
        Optional<Instant> loss =
                confirmation.flatMap(Word::lastLoss).filter(declared -> !declared.isBefore(order.heldSince()));
        return new HolderWord(custodian, confirmation, loss);
    }
}
