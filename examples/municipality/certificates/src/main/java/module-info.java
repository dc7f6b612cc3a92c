/** Issues, presents and verifies certificates (verifiable credentials), as printed QR codes and as SD-JWT VC. */
@SuppressWarnings("module") // the test kit is present only in tests
module org.tallystick.certificates {
    requires transitive org.tallystick.core;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.bouncycastle.util;

    exports org.tallystick.certificates;
    exports org.tallystick.certificates.contract;

    opens org.tallystick.certificates.contract to
            org.tallystick.core,
            org.tallystick.testkit;
}
