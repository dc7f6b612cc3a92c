package org.tallystick.contracts.poll;

/** Why a ballot, or the record of a poll, is rejected. */
public enum PollFault {
    /** Another version, group or kind of question. The record may be right, but cannot be checked here. */
    UNSUPPORTED,
    /** More than the verifier's bounds allow. The record may be right, but cannot be checked here. */
    TOO_LARGE,
    /** The archive is corrupt, a file is not named after its hash, or data is missing or belongs to no event. */
    ARCHIVE,
    /** A message has the wrong format or length for the poll, or its encoding is not canonical. */
    MALFORMED,
    /** An event does not name its predecessor and its height. */
    CHAIN,
    /** An event is out of protocol order, such as a ballot after closing. */
    ORDER,
    /** A point is not in the prime-order subgroup. */
    POINT,
    /** A number is not below the order of the group. */
    SCALAR,
    /** A signature, proof or equation of the key ceremony does not hold. */
    TRUSTEES,
    /** The election's key is not the one that the trustees made, or is the identity. */
    ELECTION_KEY,
    /** A listed credential is the identity, no element, or listed twice. */
    CREDENTIAL_LIST,
    /** A ballot names another election. */
    OTHER_ELECTION,
    /** A ballot's credential is not listed. */
    UNLISTED_CREDENTIAL,
    /** A ballot is not signed with the code of its credential. */
    SIGNATURE,
    /** A ballot does not prove that each choice holds 0 or 1. */
    CHOICE_PROOF,
    /** A ballot does not prove that a blank vote selects no option. */
    BLANK_PROOF,
    /** A ballot does not prove that it selects an allowed number of options. */
    OVERALL_PROOF,
    /** A ballot appears twice in the record, or a credential votes again where the first ballot is final. */
    REPLAY,
    /** The encrypted tally is not the sum of the ballots that count. */
    TALLY,
    /** A partial decryption is from an unknown trustee, is a duplicate, or has an invalid proof. */
    DECRYPTION,
    /** The result has fewer partial decryptions than the threshold. */
    TOO_FEW_DECRYPTIONS,
    /** The partial decryptions do not give the announced counts. */
    RESULT
}
