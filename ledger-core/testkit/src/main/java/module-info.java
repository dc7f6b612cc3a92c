/** Tests for contracts, engines, stores and transports, and the seeded simulator of whole clusters. */
@SuppressWarnings("requires-automatic") // some libraries have no descriptor
module org.tallystick.testkit {
    requires transitive org.tallystick.core;
    requires transitive org.junit.jupiter.api;
    requires awaitility;
    requires com.google.protobuf;
    requires jdk.management;
    requires org.assertj.core;
    requires org.tallystick.attachments;
    requires static com.tngtech.archunit;
    requires static tools.jackson.databind;

    exports org.tallystick.testkit;
    exports org.tallystick.testkit.architecture;
    exports org.tallystick.testkit.net;
    exports org.tallystick.testkit.node;
    exports org.tallystick.testkit.sim;
    exports org.tallystick.testkit.sim.byzantine;
    exports org.tallystick.testkit.sim.conform;
    exports org.tallystick.testkit.sim.explore;
    exports org.tallystick.testkit.sim.fault;
    exports org.tallystick.testkit.sim.scenario;
    exports org.tallystick.testkit.store;

    // JUnit calls the methods of the contract tests, which are not public.
    opens org.tallystick.testkit.architecture to
            org.junit.platform.commons;
    opens org.tallystick.testkit.net to
            org.junit.platform.commons;
    opens org.tallystick.testkit.store to
            org.junit.platform.commons;
}
