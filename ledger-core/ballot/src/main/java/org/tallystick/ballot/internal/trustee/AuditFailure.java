package org.tallystick.ballot.internal.trustee;

/** The ledger shows what the approved terms and the protocol do not allow, so the trustee goes no further. */
final class AuditFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private AuditFailure(String finding) {
        super("it refuses to go on, as " + finding
                + ". Tell the other trustees, and check the contract's last release");
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AuditFailure(otherwise);
        }
    }
}
