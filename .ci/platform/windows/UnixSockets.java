package org.tallystick.cli.internal.command;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Replaces the CLI's class of this name under Wine 8, which has no Unix domain sockets. The socket's file holds the number of a
 * loopback port. For tests only: any user of the machine could connect, and control the node.
 */
final class UnixSockets {
    private UnixSockets() {}

    static ServerSocketChannel listen(UnixDomainSocketAddress address) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(loopback(0));
        Path unfinished = address.getPath().resolveSibling("port");
        Files.writeString(unfinished, Integer.toString(server.socket().getLocalPort()));
        Files.move(unfinished, address.getPath());
        return server;
    }

    static SocketChannel open() throws IOException {
        return SocketChannel.open();
    }

    static boolean connect(SocketChannel channel, UnixDomainSocketAddress address) throws IOException {
        return channel.connect(loopback(Integer.parseInt(Files.readString(address.getPath()))));
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
