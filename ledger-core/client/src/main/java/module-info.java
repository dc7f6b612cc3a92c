/** The remote client: uses a ledger through its HTTP gateways, without a node. */
module org.tallystick.client {
    requires transitive org.tallystick.core;
    requires java.net.http;
    requires org.slf4j;
    requires org.tallystick.consensus;

    exports org.tallystick.client;
}
