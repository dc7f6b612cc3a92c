/** Smart contracts for benefit schemes and for agreements between organisations. */
@SuppressWarnings("module") // the test kit is present only in tests
module org.tallystick.contracts {
    requires transitive org.tallystick.core;

    exports org.tallystick.contracts.agreement;
    exports org.tallystick.contracts.entitlement;

    opens org.tallystick.contracts.agreement to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.contracts.entitlement to
            org.tallystick.core,
            org.tallystick.testkit;
}
