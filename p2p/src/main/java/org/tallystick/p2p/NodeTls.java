package org.tallystick.p2p;

import io.netty.handler.ssl.SslHandler;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.transport.TransportException;

/**
 * Mutual TLS 1.3 between ports, on the JDK's provider. Each side presents a certificate with its port key, and TLS proves
 * possession of the private key. All other certificate fields, including validity dates, are ignored. The port key is generated
 * when the port opens, so it reveals nothing. Nodes prove their own keys afterwards, with {@link LinkProofs}.
 *
 * <p>Each connection has its own context. Sessions are therefore never resumed, regardless of a provider's tickets and caches,
 * and a peer's key always comes from this connection's handshake.
 */
final class NodeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
    private static final String[] PROTOCOLS = {"TLSv1.3"};
    private static final String[] CIPHERS = {
        "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"
    };

    private final KeyManager[] key;
    private final Executor executor;

    /** Identifies this port by its key; the expensive parts of handshakes run on the executor. */
    NodeTls(PrivateKey portKey, Executor executor) {
        this.executor = task -> executor.execute(() -> runUnlessClosed(task));
        this.key = new KeyManager[] {new SingleKeyManager(portKey)};
        try {
            newContext(new PortKeyTrustManager()).createSSLEngine(); // fail fast, rather than at the first peer
        } catch (LinkageError e) { // the JDK takes elliptic curves from the first provider that claims to support them
            throw new TransportException(
                    "the JDK's TLS cannot start with the security provider "
                            + Security.getProviders()[0].getName()
                            + " in first position: register it after the JDK's own",
                    e.getCause());
        }
    }

    Handler newHandler(boolean client) {
        PortKeyTrustManager check = new PortKeyTrustManager();
        SSLEngine engine = newContext(check).createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(PROTOCOLS);
        engine.setEnabledCipherSuites(CIPHERS);
        if (!client) {
            engine.setNeedClientAuth(true);
        }
        Handler handler = new Handler(engine, executor, check);
        handler.setHandshakeTimeoutMillis(0); // the connection has its own deadline, which covers more than TLS
        handler.setCloseNotifyFlushTimeoutMillis(500);
        return handler;
    }

    private SSLContext newContext(TrustManager check) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3", JdkProvider.JSSE.get());
            context.init(key, new TrustManager[] {check}, JdkProvider.random());
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK since 11 has TLS 1.3", e);
        }
    }

    private static void runUnlessClosed(Runnable task) {
        try {
            task.run();
        } catch (RejectedExecutionException e) {
            LOG.debug("a handshake outlived its transport", e);
        }
    }

    /** The TLS handler for one connection. */
    static final class Handler extends SslHandler {
        private final PortKeyTrustManager check;

        private Handler(SSLEngine engine, Executor executor, PortKeyTrustManager check) {
            super(engine, false, executor);
            this.check = check;
        }

        /** The remote port's key, available after the handshake. */
        PublicKey peer() throws SSLPeerUnverifiedException {
            if (check.presented == null) {
                throw new SSLPeerUnverifiedException("no certificate was checked in this handshake");
            }
            return check.presented;
        }
    }

    /** Always presents the port's certificate. */
    private static final class SingleKeyManager extends X509ExtendedKeyManager {
        private static final String ALIAS = "node";

        private final java.security.PrivateKey key;
        private final X509Certificate certificate;

        SingleKeyManager(PrivateKey portKey) {
            this.key = SelfSignedCertificate.toJca(portKey.seed(SecretAccess.granted()));
            this.certificate = SelfSignedCertificate.of(portKey.publicKey(), portKey::sign);
        }

        @Override
        public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
            return ALIAS;
        }

        @Override
        public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
            return ALIAS;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return new X509Certificate[] {certificate};
        }

        @Override
        public java.security.PrivateKey getPrivateKey(String alias) {
            return key;
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return ALIAS;
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return ALIAS;
        }
    }

    /**
     * Accepts any single certificate with a usable Ed25519 key, and records the key. As an extended trust manager, it gets no
     * additional JDK checks.
     */
    private static final class PortKeyTrustManager extends X509ExtendedTrustManager {
        private volatile PublicKey presented;

        private void check(X509Certificate[] chain) throws CertificateException {
            if (chain.length != 1) {
                throw new CertificateException("a node must present exactly one certificate, not " + chain.length);
            }
            presented = SelfSignedCertificate.publicKeyOf(chain[0]);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
