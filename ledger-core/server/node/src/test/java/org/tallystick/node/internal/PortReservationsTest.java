package org.tallystick.node.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortReservationsTest {
    private static ServerSocket listenOn(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void aReservedPortIsFreeForItsNodeAndForNoOtherCluster() throws IOException {
        try (PortReservations first = new PortReservations();
                PortReservations second = new PortReservations()) {
            int port = first.reserve();

            assertThat(port).isBetween(20_000, 29_999);
            assertThat(second.reserve(port)).isNotEqualTo(port);
            listenOn(port).close();
            assertThat(second.reserve(port)).as("while its node is down").isNotEqualTo(port);
        }
    }

    @Test
    void aPortOnWhichAnotherProgramListensIsPassedOver() throws IOException {
        try (ServerSocket other = listenOn(0);
                PortReservations ports = new PortReservations()) {
            assertThat(ports.reserve(other.getLocalPort())).isNotEqualTo(other.getLocalPort());
        }
    }
}
