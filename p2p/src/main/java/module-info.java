/** The transport between nodes, on Netty, with TLS 1.3. */
@SuppressWarnings("requires-automatic") // protobuf has no descriptor
module org.tallystick.p2p {
    requires transitive org.tallystick.core;
    requires com.google.protobuf;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires org.slf4j;

    exports org.tallystick.p2p;
}
