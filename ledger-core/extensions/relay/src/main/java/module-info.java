import org.tallystick.support.Experimental;

/** Relays events and validator set changes from one ledger to the bridge contract of another. */
@Experimental
module org.tallystick.relay {
    requires transitive org.tallystick.core;
    requires org.slf4j;

    exports org.tallystick.relay;
}
