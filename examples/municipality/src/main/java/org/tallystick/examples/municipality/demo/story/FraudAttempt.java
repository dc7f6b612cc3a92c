package org.tallystick.examples.municipality.demo.story;

/**
 * A fraud attempt and its outcome.
 *
 * @param name who tried what, such as {@code shop/other-amount}
 * @param evidence the reason of the refusal, what the auditor reads, or what is amiss
 */
public record FraudAttempt(String name, String tried, FraudVerdict verdict, String evidence) {
    /** The outcome of an attempt. */
    public enum FraudVerdict {
        /** It was refused for the expected reason, and no money has moved. */
        REFUSED,

        /** It has worked, and the auditor's own node shows it. */
        SEEN,

        /** Any other outcome, including an attempt that did not go as expected and so proves nothing. */
        UNSEEN
    }
}
