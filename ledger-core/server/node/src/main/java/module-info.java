/** Settings-based node configuration, a local test cluster, and the {@code tallystick} CLI. */
@SuppressWarnings("requires-automatic") // the PostgreSQL driver has no module descriptor
module org.tallystick.node {
    requires transitive org.tallystick.core;
    requires transitive org.tallystick.anchor;
    requires transitive org.tallystick.ballot;
    requires transitive org.tallystick.consensus;
    requires transitive org.tallystick.gateway;
    requires transitive org.tallystick.p2p;
    requires transitive org.tallystick.projection;
    requires transitive org.tallystick.storage;
    requires transitive org.tallystick.signers;
    requires java.logging;
    requires org.slf4j;

    // Required only by the CLI.
    requires static info.picocli;
    requires static java.naming;
    requires static org.postgresql.jdbc;

    exports org.tallystick.node;
    exports org.tallystick.node.cluster;

    uses org.tallystick.node.NodeApplication;

    opens org.tallystick.node.cli to
            info.picocli;
}
