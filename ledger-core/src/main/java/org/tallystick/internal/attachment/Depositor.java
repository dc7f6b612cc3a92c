package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.Personal;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Register;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Custody: stores a new attachment, offers it to the other holders, and takes what they offer. Thread-safe. */
final class Depositor {
    private static final int MAX_UNNAMED_OF_ACCOUNT = 500;
    private static final long MAX_UNNAMED_BYTES_OF_ACCOUNT = 128L << 20;
    private static final int ACCOUNTS_A_NODE = 8;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration CONSENT_TIME = Duration.ofSeconds(20);

    private final HolderState node;
    private final Set<String> holdsFor;
    private final IntConsumer pacer;
    private final Map<Hash, ClassRules> offered = new ConcurrentHashMap<>();

    Depositor(HolderState node, Set<String> holdsFor) {
        this.node = node;
        this.holdsFor = holdsFor;
        this.pacer = node.pacer();
    }

    boolean wasOffered(Hash commitment, NodeId to) {
        return Optional.ofNullable(offered.get(commitment))
                .filter(rules -> rules.isHeldBy(to.key()))
                .isPresent();
    }

    Deposit deposit(AccountId sender, Attachment.Undeposited draft) throws IOException, MalformedException {
        Class<?> type = draft.value().getClass();
        String own = node.ownOrganisation().orElse("");
        DataClass of = new DataClass(
                draft.organisation().isPresent() ? draft.organisation().get() : own,
                type.getAnnotation(Personal.class).value());
        ClassRules rules = awaitConsent(of, now -> now.isHeldBy(node.key.publicKey()) && hasEnoughHolders(now, of));
        if (!rules.isHeldBy(node.key.publicKey())) {
            throw new LedgerException("this node is no holder of " + of.name() + " of " + of.organisation()
                    + "; send the call through one" + withoutConsent(rules));
        } else if (!rules.invited().isEmpty() && !hasEnoughHolders(rules, of)) {
            throw new LedgerBusyException(
                    "too few nodes hold " + of.name() + " of " + of.organisation() + withoutConsent(rules));
        }
        node.awaitCurrent();
        List<?> payer = requireQuota(node.ledger.nodeId(), sender);
        DepositTerms terms = new DepositTerms(
                type.getSimpleName(),
                of,
                draft.subject().orElse(sender),
                sender,
                draft.replaces(),
                node.ledger.now().plus(AttachmentsContract.DEPOSIT_TIME));
        List<Part> parts = PersonalCodec.of(type).parts(draft.value());
        Deposit bare = new Deposit(
                terms,
                node.files
                        .put(own, terms.validUntil(), pacer, out -> AttachmentContent.write(terms.hash(), parts, out))
                        .root(),
                List.of());
        node.unnamed.put(bare.commitment(), payer);
        try {
            return new Deposit(terms, bare.root(), node.await(collect(bare, rules)));
        } catch (LedgerBusyException e) { // no call can name it
            node.files.erase(List.of(bare.commitment()));
            node.unnamed.remove(bare.commitment());
            throw e;
        }
    }

    /** The nodes that a new class names need a moment to check in. A node that will not hold the class does not wait. */
    private ClassRules awaitConsent(DataClass of, Predicate<ClassRules> suffices) throws IOException {
        long start = node.runtime.nanoTime();
        ClassRules rules = node.rules(of);
        while (!suffices.test(rules)
                && !rules.invited().isEmpty()
                && (rules.isHeldBy(node.key.publicKey()) || willHold(rules, of))
                && node.runtime.nanoTime() - start < CONSENT_TIME.toNanos()) {
            node.pause(50);
            rules = node.rules(of);
        }
        return rules;
    }

    private boolean willHold(ClassRules rules, DataClass of) {
        return rules.invited().stream()
                .filter(node::isSelf)
                .anyMatch(self -> self.organisation().equals(of.organisation())
                        || holdsFor.contains(of.organisation())
                        || holdsFor.contains(AttachmentsContract.EVERY_ORGANISATION));
    }

    private static boolean hasEnoughHolders(ClassRules rules, DataClass of) {
        return rules.isCustody(rules.present().stream().map(Custodian::node).toList(), of.organisation());
    }

    private static String withoutConsent(ClassRules rules) {
        return rules.invited().isEmpty()
                ? ""
                : ". The nodes of "
                        + rules.invited().stream().map(Custodian::organisation).toList()
                        + " have not consented; their operators do that with the setting hold-for (in Java:"
                        + " LedgerBuilder.holdFor)";
    }

    /** Completes with the first signatures that suffice; the other holders go on copying. */
    private CompletableFuture<List<TransactionSignature>> collect(Deposit bare, ClassRules rules) {
        byte[] message = bare.message(node.ledger.chainId()).toArray();
        CanonicalWriter offer =
                new CanonicalWriter(512).u8(AttachmentClient.OFFER).raw(codec().encode(new Register(bare, "", "")));
        Map<PublicKey, TransactionSignature> signed = new ConcurrentSkipListMap<>();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        CompletableFuture<List<TransactionSignature>> enough = new CompletableFuture<>();
        offered.put(bare.commitment(), rules);
        CompletableFuture.allOf(rules.present().stream()
                        .map(holder -> (node.isSelf(holder)
                                        ? CompletableFuture.completedFuture(node.key.sign(message))
                                        : node.channel.ask(new NodeId(holder.node()), offer, PATIENCE))
                                .whenComplete((signature, fault) -> {
                                    if (fault != null) {
                                        failures.add(holder.organisation() + ": "
                                                + fault.getCause().getMessage());
                                    } else if (!enough.isDone()
                                            && (node.isSelf(holder)
                                                    || node.verifier.verify(holder.node(), message, signature))) {
                                        signed.put(holder.node(), new TransactionSignature(holder.node(), signature));
                                        if (rules.isCustody(
                                                signed.keySet(),
                                                bare.terms().dataClass().organisation())) {
                                            enough.complete(List.copyOf(signed.values()));
                                        }
                                    }
                                }))
                        .toArray(CompletableFuture<?>[]::new))
                .whenComplete((all, fault) -> {
                    offered.remove(bare.commitment());
                    enough.completeExceptionally(
                            new LedgerBusyException("too few holders took the attachment " + failures));
                });
        return enough;
    }

    private ContractCodec codec() {
        return node.ledger.state().codec(Register.class);
    }

    /** Copies an attachment from the holder that offers it, and signs for it. */
    Bytes takeCustody(NodeId from, CanonicalReader in, IntConsumer ofPeer) throws IOException, MalformedException {
        if (!(codec().call(in.raw("offer", in.remaining())) instanceof Register offer)) {
            throw new MalformedException("no offer");
        }
        DepositTerms terms = offer.deposit().terms();
        ClassRules rules = awaitConsent(
                terms.dataClass(),
                now -> now.isHeldBy(node.key.publicKey())
                        && now.invited().stream()
                                .noneMatch(other -> other.node().equals(from.key())));
        Duration left = Duration.between(node.ledger.now(), terms.validUntil());
        if (!rules.isHeldBy(from.key())
                || !rules.isHeldBy(node.key.publicKey())
                || left.isNegative()
                || left.compareTo(AttachmentsContract.DEPOSIT_TIME.plusMinutes(5)) > 0) {
            throw new IOException("one of the two nodes is no holder of this class, or their clocks differ");
        }
        List<?> payer = requireQuota(from, terms.depositor());
        // The offering node pays, or one holder of a class could use up the share of the class's organisation.
        String offerer = node.organisationOf(from.key(), node.members())
                .orElseThrow(() -> new IOException("your node is no member"));
        new AttachmentClient(node).copy(from.key(), offer.deposit().commitment(), offerer, terms.validUntil(), ofPeer);
        node.unnamed.putIfAbsent(offer.deposit().commitment(), payer);
        if (node.ask(new EntryOf(offer.deposit().commitment())).isPresent()) {
            node.unnamed.remove(offer.deposit().commitment());
        }
        return node.key.sign(offer.deposit().message(node.ledger.chainId()).toArray());
    }

    private List<?> requireQuota(NodeId through, AccountId sender) {
        List<?> payer = List.of(through, sender);
        for (int times : List.of(1, ACCOUNTS_A_NODE)) {
            LongSummaryStatistics used = node.unnamed.entrySet().stream()
                    .filter(one -> times == 1
                            ? one.getValue().equals(payer)
                            : one.getValue().contains(through))
                    .flatMap(one -> node.files.find(one.getKey()).stream())
                    .mapToLong(SealedFiles.SealedFile::size)
                    .summaryStatistics();
            if (used.getCount() >= (long) times * MAX_UNNAMED_OF_ACCOUNT
                    || used.getSum() >= times * MAX_UNNAMED_BYTES_OF_ACCOUNT) {
                throw new LedgerBusyException(
                        "an account may have 500 attachments and 128 MiB that no final call names, and a node eight times as much");
            }
        }
        return payer;
    }
}
