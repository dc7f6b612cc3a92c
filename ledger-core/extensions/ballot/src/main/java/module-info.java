/** Secret ballots using the Belenios protocol: trustee, registrar, relay, export and verifier. */
@SuppressWarnings("module") // the test kit is present only in tests
module org.tallystick.ballot {
    requires transitive org.tallystick.core;
    requires org.bouncycastle.provider;
    requires org.slf4j;

    exports org.tallystick.ballot;
    exports org.tallystick.ballot.contract;

    opens org.tallystick.ballot.contract to
            org.tallystick.core,
            org.tallystick.testkit;
}
