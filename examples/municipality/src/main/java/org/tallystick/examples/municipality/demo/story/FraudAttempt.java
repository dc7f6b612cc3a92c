package org.tallystick.examples.municipality.demo.story;

/**
 * One attempt to steal, and what has come of it.
 *
 * @param name who tried what, such as {@code shop/other-amount}
 * @param evidence the reason of the refusal, what the auditor reads, or what is amiss
 */
public record FraudAttempt(String name, String tried, FraudVerdict verdict, String evidence) {
    /** What has come of an attempt. */
    public enum FraudVerdict {
        /** It was refused for the expected reason, and no money has moved. */
        REFUSED,

        /** It has worked, and the auditor's own node shows it. */
        SEEN,

        /** All else, also an attempt that has not gone as the story expects, and so proves nothing. */
        UNSEEN
    }
}
