package org.tallystick.ballot.internal.trustee;

import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A trustee's tally progress. Contains no secrets.
 *
 * @param setup the hash of the record's first event, which fixes election, trustees and credentials
 * @param chain the events until the last ballot that it has checked
 * @param tally the sum of those ballots
 * @param used a bit for each credential of the list
 * @param isFinal whether this tally may have been decrypted, so that no other ever is
 */
record AuditedBallots(Hash setup, EventChain chain, Bytes tally, Bytes used, boolean isFinal) {
    int count() {
        return Math.toIntExact(chain.length() - 1);
    }
}
