package org.tallystick.contract.attachments;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.model.PublicKey;

/**
 * A retention class as its controller has set it.
 *
 * @param noOrderBefore the end that the cancellation period had at the moment when it was last shortened
 * @param nodes that the class names or has named, whether or not they consent
 */
record StoredClass(
        int days, int cancellationHours, Instant noOrderBefore, List<Custodian> nodes, List<ReadGrant> grants) {
    static final StoredClass NONE = new StoredClass(0, 0, Instant.EPOCH, List.of(), List.of());

    /** Returns the earliest time at which an erasure decided now can take effect. */
    Instant earliestErasure(Instant now) {
        Instant endOfPeriod = now.plus(Duration.ofHours(cancellationHours));
        return endOfPeriod.isBefore(noOrderBefore) ? noOrderBefore : endOfPeriod;
    }

    /** Whether the node is currently assigned to this class. */
    boolean names(PublicKey node) {
        return nodes.stream()
                .anyMatch(named -> named.node().equals(node) && named.until().isEmpty());
    }

    /** Returns the nodes that a new list omits, as former custodians. They remain in the class, because orders must list them. */
    List<Custodian> nodesLeftOutBy(List<PublicKey> nextNodes, Instant now) {
        return nodes.stream()
                .filter(named -> !nextNodes.contains(named.node()))
                .map(named -> CustodianRegistry.endedBy(named, now))
                .toList();
    }

    StoredClass withGrants(List<ReadGrant> next) {
        return new StoredClass(days, cancellationHours, noOrderBefore, nodes, next);
    }
}
