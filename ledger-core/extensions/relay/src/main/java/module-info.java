import org.tallystick.support.Experimental;

/** Relays events and validator set changes from one ledger to the bridge contract of another. */
@Experimental
module org.tallystick.relay {
    requires transitive org.tallystick.core;
    requires org.slf4j;

    // Only for the package "server". Declaring "provides" would make the node mandatory, so it reads META-INF/services.
    requires static org.tallystick.node;

    exports org.tallystick.relay;
    exports org.tallystick.relay.server;
}
