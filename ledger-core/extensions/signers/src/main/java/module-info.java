/** Signers backed by a PKCS #11 hardware security module (HSM) or Vault's transit engine. */
@SuppressWarnings("requires-automatic") // JNA has no module descriptor
module org.tallystick.signers {
    requires transitive org.tallystick.core;
    requires org.slf4j;

    // Required only for PKCS #11.
    requires static com.sun.jna;

    exports org.tallystick.signers;
}
