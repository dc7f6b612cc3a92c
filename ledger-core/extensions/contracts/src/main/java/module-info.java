/** Reusable smart contracts that are not built into every ledger. */
@SuppressWarnings("module") // the test kit is present only in tests
module org.tallystick.contracts {
    requires transitive org.tallystick.core;

    exports org.tallystick.contracts.agreement;
    exports org.tallystick.contracts.anchors;
    exports org.tallystick.contracts.certificate;
    exports org.tallystick.contracts.entitlement;
    exports org.tallystick.contracts.notary;
    exports org.tallystick.contracts.poll;
    exports org.tallystick.contracts.poll.internal to
            org.tallystick.ballot;

    opens org.tallystick.contracts.anchors to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.contracts.agreement to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.contracts.certificate to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.contracts.entitlement to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.contracts.notary to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.contracts.poll to
            org.tallystick.core,
            org.tallystick.testkit;
}
