package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.tallystick.internal.attachment.Steps.compute;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerAttachments.OpenAttachment;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/** Opens one attachment for one reader: from this node's copy if that is sound, else from the first other holder that delivers. */
final class AttachmentReader {

    private final HolderParts parts;
    private final ReadingRight right;
    private final Hash commitment;
    private final List<Signer> keys;
    private final List<String> failures = new ArrayList<>();

    private AttachmentReader(HolderParts parts, ReadingRight right, List<Signer> keys) {
        this.parts = parts;
        this.right = right;
        this.commitment = right.entry().commitment();
        this.keys = keys;
    }

    /** See {@link LedgerAttachments#read}. */
    static CompletableFuture<OpenAttachment> open(
            HolderParts parts, Hash commitment, AccountId reader, String purpose, List<Signer> keys) {
        Supplier<AttachmentReader> entitled =
                () -> new AttachmentReader(parts, new ReadingRight(parts, commitment, reader, purpose), keys);
        if (parts.files().hasSound(commitment)) {
            return parts.lease()
                    .whenCurrent()
                    .thenCompose(current -> entitled.get().openOwnCopy());
        }
        return entitled.get().openElsewhere();
    }

    private CompletableFuture<OpenAttachment> openOwnCopy() {
        Registration entry = right.entry();
        try {
            parts.store()
                    .logReading(
                            entry,
                            right.reader(),
                            right.purpose(),
                            entry.terms().dataClass().organisation());
            ChunkSource file = parts.files().source(commitment);
            AttachmentContent content = AttachmentContent.open(file, commitment);
            return completedFuture(new GuardedAttachment(entry, content, file, file, () -> right.require(true)));
        } catch (IOException e) {
            failures.add(e.getMessage());
            return openElsewhere();
        }
    }

    private CompletableFuture<OpenAttachment> openElsewhere() {
        PublicKey self = parts.register().self();
        ClassRules rules = parts.register().rules(right.entry());
        if (keys.isEmpty() && !rules.isHeldBy(self)) { // only a dishonest holder would answer
            throw new LedgerBusyException("a node that is no holder needs the reader's keys");
        }
        Instant until = parts.link().now().plus(ReadTicket.LIFETIME);
        ReadTicket ticket = new ReadTicket(right.reader(), right.purpose(), until, List.of())
                .signedBy(keys, new ReadTicket.Scope(parts.link().chainId(), new NodeId(self), commitment));
        return openAtAny(othersSlowLast(rules).iterator(), ticket);
    }

    private List<Custodian> othersSlowLast(ClassRules rules) {
        List<Custodian> others = new ArrayList<>(rules.holders());
        others.removeIf(parts.register()::isSelf);
        Collections.rotate(others, parts.runtime().random().nextInt()); // a second attempt need not meet the same liar
        Set<PublicKey> slow = parts.peers().slowHolders();
        others.sort(Comparator.comparing(holder -> slow.contains(holder.node())));
        return others;
    }

    private CompletableFuture<OpenAttachment> openAtAny(Iterator<Custodian> holders, ReadTicket ticket) {
        if (!holders.hasNext()) {
            return failedFuture(new LedgerBusyException("no holder delivered the attachment " + failures));
        }
        Custodian holder = holders.next();
        return openAt(holder, ticket).exceptionallyCompose(Steps.catching(IOException.class, failure -> {
            failures.add(holder.organisation() + ": " + failure.getMessage());
            parts.register()
                    .requireReader(commitment, right.reader(), right.purpose()); // the right may be what has ended
            return openAtAny(holders, ticket);
        }));
    }

    private CompletableFuture<OpenAttachment> openAt(Custodian holder, ReadTicket ticket) {
        // A gateway reads without keys, on a thread that other readers wait for.
        HolderClient.Patience patience =
                keys.isEmpty() ? HolderClient.Patience.SKIP_SLOW : HolderClient.Patience.ASK_ALL;
        RemoteChunks remote = RemoteChunks.forReader(parts, holder.node(), commitment, ticket, patience);
        return remote.manifest()
                .thenCompose(content -> Steps.inSequence(content.chunksOfSmallFields(), remote::keep)
                        .thenApply(compute(kept -> new GuardedAttachment(
                                right.entry(),
                                content,
                                remote.keptChunks(),
                                remote.blocking(),
                                () -> right.require(false)))));
    }
}
