package org.tallystick.cli.internal.command;

import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Opens Unix domain sockets. The tests under Wine, which has none, replace this class; see {@code .ci/platform/windows}. */
final class UnixSockets {
    private UnixSockets() {}

    static ServerSocketChannel listen(UnixDomainSocketAddress address) throws IOException {
        try {
            return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
        } catch (UnsupportedOperationException e) {
            throw new SocketException("this system has no Unix domain sockets, through which the CLI reaches a node;"
                    + " Windows has them since Windows 10, version 1803, and Windows Server 2019");
        }
    }

    /** Returns a channel that is not connected yet. */
    static SocketChannel open() throws IOException {
        return SocketChannel.open(StandardProtocolFamily.UNIX);
    }

    static boolean connect(SocketChannel channel, UnixDomainSocketAddress address) throws IOException {
        return channel.connect(address);
    }
}
