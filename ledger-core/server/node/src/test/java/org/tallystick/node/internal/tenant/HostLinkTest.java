package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.tenant.HostConnection.Kind;
import org.tallystick.node.internal.tenant.HostConnection.Request;
import org.tallystick.node.internal.tenant.HostConnection.Response;
import org.tallystick.node.internal.tenant.HostConnection.Verdict;

@Timeout(120)
class HostLinkTest {
    private static final Request OFFER = new Request(
            Kind.OFFER,
            new TenantRecord(Hash.ZERO, "delft", TenantRecord.Stage.HERE, 3, new HostRef("a", ""), false),
            9);

    private final HostExecutors threads = new HostExecutors();
    private final HostLink server = link(1, "secret", "server");
    private final AtomicInteger requests = new AtomicInteger();
    private InetSocketAddress address;

    private static HostLink link(int key, String passphrase, String id) {
        return new HostLink(tls(key, passphrase), id);
    }

    private static HostTls tls(int key, String passphrase) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        seed[0] = (byte) key;
        return new HostTls(PrivateKey.fromSeed(seed), passphrase.toCharArray());
    }

    @BeforeEach
    void listen() throws IOException {
        server.listen(InetSocketAddress.createUnresolved("127.0.0.1", 0), threads, (request, connection) -> {
            requests.incrementAndGet();
            return Response.of(request.equals(OFFER) ? Verdict.ACCEPTED : Verdict.REFUSED, connection.peerId());
        });
        int port = Integer.parseInt(server.listenAddress().orElseThrow().replaceAll(".*:", ""));
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        threads.close();
    }

    @Test
    void onlyAHostWithTheSameKeyAndPassphraseIsTrusted() {
        assertThatThrownBy(() -> link(2, "secret", "other").connect(address)).hasMessageContaining("another node key");
        assertThatThrownBy(() -> link(1, "guess", "other").connect(address)).hasMessageContaining("or passphrase");
    }

    @Test
    void aClientThatProvesNoKeyIsToldNothing() throws Exception {
        X509TrustManager credulous = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, new TrustManager[] {credulous}, null);
        try (SSLSocket nonMember =
                (SSLSocket) context.getSocketFactory().createSocket(address.getAddress(), address.getPort())) {
            assertThatThrownBy(() -> nonMember.getInputStream().read()).isInstanceOf(IOException.class);
        }
        assertThat(requests).hasValue(0);
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
    void unknownPeersAtAnotherAddressDisplaceNoHandshake() throws IOException {
        List<Socket> unknownPeers = new ArrayList<>();
        try (HostConnection slow = new HostConnection(new Socket(address.getAddress(), address.getPort()))) {
            InetAddress other = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
            for (int i = 0; i <= HostLink.MAX_INBOUND; i++) {
                unknownPeers.add(new Socket(address.getAddress(), address.getPort(), other, 0));
            }
            unknownPeers.get(0).getInputStream().readAllBytes(); // until it is displaced

            slow.handshake(tls(1, "secret"), /* asClient= */ true, "client");
            assertThat(slow.request(OFFER)).isEqualTo(Response.of(Verdict.ACCEPTED, "client"));
        } finally {
            for (Socket nonMember : unknownPeers) {
                nonMember.close();
            }
        }
    }

    @Test
    void silentUnknownPeersKeepNoHostOutAndASilentHostIsDropped() throws IOException {
        List<Socket> unknownPeers = new ArrayList<>();
        for (int i = 0; i < HostLink.MAX_INBOUND + 5; i++) {
            unknownPeers.add(new Socket(address.getAddress(), address.getPort()));
        }
        try (HostLink client = link(1, "secret", "client");
                HostConnection connection = client.connect(address)) {
            assertThat(connection.peerId()).isEqualTo("server");
            assertThat(connection.request(OFFER)).isEqualTo(Response.of(Verdict.ACCEPTED, "client"));
            client.closeTimedOut(System.nanoTime() + Duration.ofMinutes(2).toNanos());
            assertThat(connection.isClosed()).isTrue();
        } finally {
            for (Socket nonMember : unknownPeers) {
                nonMember.close();
            }
        }
    }
}
