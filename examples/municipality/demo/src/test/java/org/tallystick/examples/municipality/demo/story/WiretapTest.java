package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;

class WiretapTest {
    @Test
    void itKeepsARequestAndPassesBothWays() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                Wiretap tap = new Wiretap(URI.create("http://127.0.0.1:" + server.getLocalPort()));
                Socket client = new Socket("127.0.0.1", tap.address().getPort())) {
            Bytes request = Bytes.utf8("Host: " + tap.address().getAuthority() + "\r\n\r\né");
            Bytes readdressed = Bytes.utf8("Host: 127.0.0.1:" + server.getLocalPort() + "\r\n\r\né");
            client.getOutputStream().write(request.toArray());
            try (Socket served = server.accept()) {
                assertThat(served.getInputStream().readNBytes(readdressed.size()))
                        .isEqualTo(readdressed.toArray());
                served.getOutputStream().write(7);
            }

            assertThat(client.getInputStream().readAllBytes()).containsExactly(7);
            assertThat(tap.sent()).containsExactly(request);
        }
    }
}
