/** A node's HTTP gateway, with the block explorer, metrics and the JavaScript client. */
module org.tallystick.gateway {
    requires transitive org.tallystick.core;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires org.slf4j;

    exports org.tallystick.gateway;
    exports org.tallystick.gateway.bootstrap;
    exports org.tallystick.gateway.spi;
}
