import org.tallystick.support.Experimental;

/** The concurrency and file primitives that all other modules share. */
@Experimental
@SuppressWarnings("module") // our other modules are built later
module org.tallystick.support {
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports org.tallystick.support;
    exports org.tallystick.support.internal to
            org.tallystick,
            org.tallystick.anchor,
            org.tallystick.attachments,
            org.tallystick.ballot,
            org.tallystick.cli,
            org.tallystick.client,
            org.tallystick.core,
            org.tallystick.gateway,
            org.tallystick.node,
            org.tallystick.p2p,
            org.tallystick.projection,
            org.tallystick.spring,
            org.tallystick.storage;
}
