package org.tallystick.ballot.contract.model;

/** Reasons for rejecting a ballot or a poll's record. */
public enum PollFault {
    /** Unsupported version, group or question type. The record may be valid, but this verifier cannot check it. */
    UNSUPPORTED,
    /** A verifier limit is exceeded. The record may be valid, but this verifier cannot check it. */
    TOO_LARGE,
    /** The archive is corrupt, a file is not named after its hash, or data is missing or belongs to no event. */
    ARCHIVE,
    /** A message has the wrong format or length for the poll, or its encoding is not canonical. */
    MALFORMED,
    /** An event has the wrong predecessor or height. */
    CHAIN,
    /** An event is out of protocol order, such as a ballot after closing. */
    ORDER,
    /** A point is not in the prime-order subgroup. */
    POINT,
    /** A scalar is not less than the group order. */
    SCALAR,
    /** A signature, proof or equation of the key ceremony does not hold. */
    TRUSTEES,
    /** The election key differs from the one that the trustees generated, or is the identity element. */
    ELECTION_KEY,
    /** A listed credential is the identity, is not a group element, or is a duplicate. */
    CREDENTIAL_LIST,
    /** A ballot belongs to a different election. */
    OTHER_ELECTION,
    /** A ballot's credential is not listed. */
    UNLISTED_CREDENTIAL,
    /** A ballot is not signed with the code of its credential. */
    SIGNATURE,
    /** A ballot does not prove that each choice encrypts 0 or 1. */
    CHOICE_PROOF,
    /** A ballot does not prove that a blank vote selects no option. */
    BLANK_PROOF,
    /** A ballot does not prove that it selects an allowed number of options. */
    OVERALL_PROOF,
    /** A ballot appears twice in the record, or a credential votes again where the first ballot is final. */
    REPLAY,
    /** The encrypted tally is not the sum of the counted ballots. */
    TALLY,
    /** A partial decryption is from an unknown trustee, is a duplicate, or has an invalid proof. */
    DECRYPTION,
    /** The result has fewer partial decryptions than the threshold. */
    TOO_FEW_DECRYPTIONS,
    /** The partial decryptions do not yield the announced counts. */
    RESULT
}
