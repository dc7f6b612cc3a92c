package org.tallystick.ballot.internal.trustee;

/** Halts the trustee's work on a poll when the ledger state violates the approved terms or the protocol. */
final class AuditFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private AuditFailure(String finding) {
        super("it refuses to continue, as " + finding
                + ". Notify the other trustees, and check the contract's last release");
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new AuditFailure(otherwise);
        }
    }
}
