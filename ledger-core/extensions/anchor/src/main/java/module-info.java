/** Proof of existence: a notary, and checkpoints time-stamped by external witnesses. */
@SuppressWarnings("module") // the test kit is present only in tests
module org.tallystick.anchor {
    requires transitive org.tallystick.core;
    requires static jdk.httpserver; // only for the fake time-stamp authority
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.bouncycastle.util;
    requires org.slf4j;

    // Only for the package "server". Declaring "provides" would make the node mandatory, so it reads META-INF/services.
    requires static org.tallystick.gateway;
    requires static org.tallystick.node;

    exports org.tallystick.anchor;
    exports org.tallystick.anchor.contract;
    exports org.tallystick.anchor.notary;
    exports org.tallystick.anchor.server;
    exports org.tallystick.anchor.service;
    exports org.tallystick.anchor.witness;

    opens org.tallystick.anchor.contract to
            org.tallystick.core,
            org.tallystick.testkit;
}
