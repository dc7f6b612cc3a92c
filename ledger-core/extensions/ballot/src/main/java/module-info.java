/** Secret ballots using the Belenios protocol: trustee, registrar, relay, export and verifier. */
module org.tallystick.ballot {
    requires transitive org.tallystick.contracts;
    requires transitive org.tallystick.core;
    requires org.bouncycastle.provider;
    requires org.slf4j;

    exports org.tallystick.ballot;
}
