package org.tallystick.attachments.internal;

import java.util.List;
import org.tallystick.contract.Deposit;
import org.tallystick.model.Hash;

/** A request from a node to a custodian, encoded by {@link PeerRequestCodec}. */
sealed interface PeerRequest {

    /** Requests that the custodian copy a new attachment from the sender. The response is its custody signature. */
    record Offer(Deposit deposit) implements PeerRequest {}

    /** Requests a chunk for replication. */
    record CopyChunk(Hash commitment, int index) implements PeerRequest {}

    /** Requests a chunk on behalf of a reader. */
    record ReadChunk(Hash commitment, int index, ReadTicket ticket) implements PeerRequest {}

    /** Requests the access log entries of attachments. The response is that of {@link AttachmentAccessLog#about}. */
    record Readings(List<Hash> commitments) implements PeerRequest {}
}
