package org.tallystick.examples.embedded;

import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.cluster.LocalCluster;

/** The application may register security providers in any order, and change it while nodes run. */
@Tag("own-jvm") // the provider must be there before the library is first used
class SecurityProvidersIT {
    private final Provider other = new BouncyCastleProvider();

    @AfterEach
    void restore() {
        Security.removeProvider(other.getName());
    }

    @Test
    void nodesConnectAndAgreeWhateverProviderComesFirst(@TempDir Path directory) throws Exception {
        Security.insertProviderAt(other, 1);
        try (LocalCluster cluster = TokenLedger.in(directory).create()) {
            cluster.startAll();
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));

            Security.removeProvider(other.getName());
            cluster.stop(3);
            cluster.start(3);
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(3)));

            Security.insertProviderAt(other, 1);
            cluster.stop(2);
            cluster.start(2);
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(2)));
        }
    }
}
