/** Issues, presents and checks certificates, as a printed code and as SD-JWT VC. */
module org.tallystick.certificates {
    requires transitive org.tallystick.contracts;
    requires transitive org.tallystick.core;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.bouncycastle.util;

    exports org.tallystick.certificates;
}
