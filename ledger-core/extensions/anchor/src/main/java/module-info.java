/** Proof of existence: a notary, and checkpoints time-stamped by external witnesses. */
module org.tallystick.anchor {
    requires transitive org.tallystick.contracts;
    requires transitive org.tallystick.core;
    requires static jdk.httpserver; // only for the fake time-stamp authority
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.bouncycastle.util;
    requires org.slf4j;

    exports org.tallystick.anchor;
    exports org.tallystick.anchor.notary;
}
