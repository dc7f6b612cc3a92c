package org.tallystick.examples.municipality.demo.story;

/**
 * A fraud attempt and its outcome.
 *
 * @param name who tried what, such as {@code shop/other-amount}
 * @param evidence the rejection reason, what the auditor reads, or what is amiss
 */
public record FraudAttempt(String name, String tried, FraudVerdict verdict, String evidence) {
    /** The outcome of an attempt. */
    public enum FraudVerdict {
        /** Rejected for the expected reason; no money moved. */
        REFUSED,

        /** Succeeded, and is visible on the auditor's own node. */
        SEEN,

        /** Any other outcome, including an attempt that did not go as expected and so proves nothing. */
        UNSEEN
    }
}
