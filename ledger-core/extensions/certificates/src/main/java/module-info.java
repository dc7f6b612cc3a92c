/** Issues, presents and verifies certificates (verifiable credentials), as printed QR codes and as SD-JWT VC. */
module org.tallystick.certificates {
    requires transitive org.tallystick.contracts;
    requires transitive org.tallystick.core;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.bouncycastle.util;

    exports org.tallystick.certificates;
}
