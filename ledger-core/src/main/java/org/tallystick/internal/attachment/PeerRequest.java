package org.tallystick.internal.attachment;

import java.util.List;
import org.tallystick.contract.Deposit;
import org.tallystick.model.Hash;

/** What one node asks of a holder. {@link PeerRequestCodec} has the bytes. */
sealed interface PeerRequest {

    /** Asks the holder to copy a new attachment from the sender. The answer is its signature of custody. */
    record Offer(Deposit deposit) implements PeerRequest {}

    /** Asks for a chunk on behalf of another holder. */
    record CopyChunk(Hash commitment, int index) implements PeerRequest {}

    /** Asks for a chunk on behalf of a reader. */
    record ReadChunk(Hash commitment, int index, ReadTicket ticket) implements PeerRequest {}

    /** Asks who has read some attachments. The answer is that of {@link ReadingLog#about}. */
    record Readings(List<Hash> commitments) implements PeerRequest {}
}
