package org.tallystick.benchmarks.soak.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HttpFloodTest {
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void eachRequestHasItsOwnConnectionAndOnlyTheNewestStayOpen() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
                HttpFlood flood = new HttpFlood(
                                (InetSocketAddress) server.getLocalSocketAddress(),
                                number -> "127.0.0.1",
                                number -> "request " + number)
                        .holding(1)) {
            flood.send(0);
            Socket first = server.accept();
            flood.send(1);
            try (first;
                    Socket second = server.accept()) {
                assertThat(first.getInputStream().readAllBytes())
                        .asString(StandardCharsets.US_ASCII)
                        .isEqualTo("request 0");
                assertThat(second.getInputStream().readNBytes("request 1".length()))
                        .asString(StandardCharsets.US_ASCII)
                        .isEqualTo("request 1");
                second.setSoTimeout(1);
                assertThatThrownBy(second.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
            }
        }
    }
}
