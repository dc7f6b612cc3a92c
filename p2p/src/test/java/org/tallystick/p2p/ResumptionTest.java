package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.testkit.net.TestNode;

/** Only the private key proves an id, in each handshake; what an earlier connection left behind does not. */
@Timeout(60)
@Tag("slow")
class ResumptionTest extends TransportTestBase {
    private final SSLContext other = RawPeer.contextOf(
            SelfSignedCertificate.toJca(key(2).seed(SecretAccess.granted())),
            SelfSignedCertificate.of(key(2).publicKey(), key(2)::sign));

    ResumptionTest() throws Exception {}

    @Test
    void aClientCannotComeBackWithASessionTicketAlone() throws Exception {
        TestNode node = start(1, transport());
        try (RawPeer peer = RawPeer.connect(addressOf(node), other, socket -> {})) {
            peer.send(FrameType.HELLO, RawPeer.hello().build());
            peer.expect(FrameType.HELLO); // the ticket came before it
        }
        forgetKey();
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> {
                        try (RawPeer peer = RawPeer.connect(addressOf(node), other, socket -> {})) {
                            peer.send(FrameType.HELLO, RawPeer.hello().build());
                            peer.expect(FrameType.HELLO);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aServerCannotComeBackWithAnEarlierSessionAlone() throws Exception {
        try (SSLServerSocket server = (SSLServerSocket)
                other.getServerSocketFactory().createServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            server.setNeedClientAuth(true);
            server.setSoTimeout(20_000);
            start(
                    1,
                    transport()
                            .bootstrap(List.of(new InetSocketAddress(server.getInetAddress(), server.getLocalPort()))));
            try (SSLSocket first = (SSLSocket) server.accept()) {
                assertThat(first.getInputStream().read()).isZero(); // the first byte of the hello's length prefix
            }
            forgetKey();
            for (int i = 0; i < 3; i++) {
                try (SSLSocket next = (SSLSocket) server.accept()) {
                    assertThatThrownBy(next::startHandshake).isInstanceOf(IOException.class);
                }
            }
        }
    }

    /** Leaves the context its sessions and tickets, and nothing else. */
    private void forgetKey() throws Exception {
        other.init(new KeyManager[0], RawPeer.trustAll(), null);
    }
}
