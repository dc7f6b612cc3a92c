package org.tallystick.consensus.bft;

import org.tallystick.model.Bytes;

/**
 * A signed vote.
 *
 * @param subject the vote's content
 * @param validator the voter's index
 * @param signature over {@link Subject#signedMessage}
 */
record Vote(Subject subject, int validator, Bytes signature) implements Item {
    VoteKind kind() {
        return subject.kind();
    }

    long view() {
        return subject.view();
    }

    /** Omits the signature: vote sets are small, so hashing every byte is not worth the cost. */
    @Override
    public int hashCode() {
        return 31 * subject.hashCode() + validator;
    }
}
