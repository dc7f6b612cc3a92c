package org.tallystick.node.internal.tenant;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Principal;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.model.PublicKey;

/**
 * Mutual TLS 1.3 between the hosts of one organisation, with a shared key derived from the node key and the passphrase. A
 * tenant can therefore migrate only to a host that can open its keys and vault, and the certificate does not identify the node.
 */
public final class HostTls {
    private static final String ALIAS = "host";

    private final KeyManager[] keys;
    private final TrustManager[] trust;

    /** Derives the key without retaining either argument. */
    public HostTls(PrivateKey nodeKey, char[] passphrase) {
        byte[] seed = nodeKey.seed(SecretAccess.granted());
        MessageDigest digest = Sha256.digest();
        digest.update("tallystick hosts of one organisation 1".getBytes(StandardCharsets.US_ASCII));
        digest.update(seed);
        Arrays.fill(seed, (byte) 0);
        PrivateKey key = PrivateKey.fromSeed(digest.digest(new String(passphrase).getBytes(StandardCharsets.UTF_8)));
        keys = new KeyManager[] {new HostKeyManager(key)};
        trust = new TrustManager[] {new PinnedKeyTrustManager(key.publicKey())};
    }

    /** Performs the handshake on a connected socket. Each socket has its own context, so sessions are never resumed. */
    SSLSocket secure(Socket plain, boolean asClient) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3", JdkProvider.JSSE.get());
            context.init(keys, trust, JdkProvider.random());
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, null, plain.getPort(), true);
            socket.setUseClientMode(asClient);
            socket.setNeedClientAuth(true);
            socket.setEnabledProtocols(new String[] {"TLSv1.3"});
            socket.startHandshake();
            return socket;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK since 11 has TLS 1.3", e);
        }
    }

    private record PinnedKeyTrustManager(PublicKey key) implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (chain.length != 1
                    || !SelfSignedCertificate.publicKeyOf(chain[0]).equals(key)) {
                throw new CertificateException(
                        "the other host has another node key or passphrase, or the address is not its host.listen");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private static final class HostKeyManager extends X509ExtendedKeyManager {
        private final java.security.PrivateKey key;
        private final X509Certificate certificate;

        HostKeyManager(PrivateKey own) {
            key = SelfSignedCertificate.toJca(own.seed(SecretAccess.granted()));
            certificate = SelfSignedCertificate.of(own.publicKey(), own::sign);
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
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return ALIAS;
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return ALIAS;
        }
    }
}
