/** A node or a multi-tenant host that is built from settings, and a local test cluster. */
@SuppressWarnings("module") // the CLI is built later
module org.tallystick.node {
    requires transitive org.tallystick.core;
    requires transitive org.tallystick.consensus;
    requires transitive org.tallystick.gateway;
    requires transitive org.tallystick.p2p;
    requires transitive org.tallystick.projection;
    requires transitive org.tallystick.storage;
    requires transitive org.tallystick.signers;
    requires java.logging;
    requires java.management;
    requires org.tallystick.attachments;
    requires org.slf4j;

    exports org.tallystick.node;
    exports org.tallystick.node.cluster;
    exports org.tallystick.node.internal to
            org.tallystick,
            org.tallystick.cli,
            org.tallystick.spring;
    exports org.tallystick.node.internal.setup to
            org.tallystick,
            org.tallystick.cli,
            org.tallystick.spring;
    exports org.tallystick.node.internal.tenant to
            org.tallystick,
            org.tallystick.cli;

    uses org.tallystick.node.NodeApplication;
    uses org.tallystick.node.NodeExtension;
}
