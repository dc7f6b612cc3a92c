/**
 * Stores, replicates and erases the off-chain attachments of a custodian node. It has no API of its own: the core finds it as a
 * service, and applications use {@link org.tallystick.api.LedgerAttachments}.
 */
@SuppressWarnings("module") // the test kit is built later
module org.tallystick.attachments {
    requires transitive org.tallystick.core;
    requires org.bouncycastle.provider;
    requires org.slf4j;

    exports org.tallystick.attachments.internal to
            org.tallystick.testkit;

    provides org.tallystick.spi.attachments.AttachmentProvider with
            org.tallystick.attachments.internal.AttachmentServiceProvider;
}
