package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.fixtures.Programs;

/** The shipped nginx before one node that hangs up after each request, and another that is behind and rejects it. */
class ProxyRetryIT {
    @Test
    void aTransactionThatOneNodeMayHaveTakenGetsNoRejectionOfAnother(@TempDir Path directory) throws Exception {
        String proxy = "127.0.0.1:" + Nginx.freePort();
        String dying = "127.0.0.1:" + Nginx.freePort();
        String behind = "127.0.0.1:" + Nginx.freePort();
        String shipped = Nginx.shipped(Map.of(
                "listen 443 ssl http2", "listen " + proxy,
                "/etc/ssl/tallystick/", "",
                "server 127.0.0.1:8640", "server " + behind + " backup; server " + dying));
        String nodes = "server { listen " + dying + "; return 444; } server { listen " + behind + "; return 422; }";
        try (Nginx nginx = new Nginx(directory, shipped + nodes)) {
            assertThat(statusOfPost(proxy + "/v1/transactions")).as(nginx.log()).isEqualTo("502");
            assertThat(statusOfPost(proxy + "/v1/quotes")).as(nginx.log()).isEqualTo("422");
        }
    }

    private static String statusOfPost(String address) throws Exception {
        return Programs.run(
                new ProcessBuilder("curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "-d", "{}", address));
    }
}
