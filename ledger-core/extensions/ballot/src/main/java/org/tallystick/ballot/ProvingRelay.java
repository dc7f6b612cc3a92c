package org.tallystick.ballot;

import java.io.IOException;
import java.util.Optional;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.model.Bytes;

/** A relay whose proofs are verified. Its rows are authentic but may be stale. Methods block, and fail without a proof. */
interface ProvingRelay {
    /** A proven value as of the given block height. */
    record Proven<T>(T value, long height) {}

    /** A credential's row, if any, and the poll's head as of the same block. */
    record Listing(Head head, Optional<Voter> voter) {}

    Proven<Overview> overview(String poll) throws IOException;

    Proven<Listing> listing(String poll, Bytes credential) throws IOException;

    /** Returns the relay's unverified verdict. Any other response, such as a proxy's, maps to {@link Verdict#BUSY}. */
    Verdict cast(String poll, Bytes ballot) throws IOException;
}
