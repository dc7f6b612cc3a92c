/** Secret ballots using the Belenios protocol: trustee, registrar, relay, export and verifier. */
@SuppressWarnings("module") // the test kit is present only in tests
module org.tallystick.ballot {
    requires transitive org.tallystick.core;
    requires org.bouncycastle.provider;
    requires org.slf4j;

    // Only for the package "server". Declaring "provides" would make the node mandatory, so it reads META-INF/services.
    requires static org.tallystick.gateway;
    requires static org.tallystick.node;

    exports org.tallystick.ballot;
    exports org.tallystick.ballot.contract;
    exports org.tallystick.ballot.server;
    exports org.tallystick.ballot.contract.model;

    opens org.tallystick.ballot.contract.model to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.ballot.contract to
            org.tallystick.core,
            org.tallystick.testkit;
    opens org.tallystick.ballot.server to // the records of JSON responses
            org.tallystick.gateway;
}
