package org.tallystick.acceptance;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.KitOptions;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.application.signin.OpenIdProvider;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.AtomicFiles;

/** One node with a {@link StaffRoom}, whose gateway has a path prefix. */
final class StaffRoomNode implements AutoCloseable {
    static final String CLIENT_ID = "town";

    private static final String ORGANISATION = "Assen";

    final LocalCluster cluster;
    /** Of the ledger's page. */
    final String address;

    private final Path directory;
    private final String listen;
    private final Path clientKey;
    private Optional<NodeSettings> started = Optional.empty();

    StaffRoomNode(Path directory) throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.clientKey = Files.writeString(directory.resolve("client.pem"), newRsaKey());
        AtomicFiles.restrictToOwner(clientKey);
        this.cluster = LocalCluster.in(directory.resolve("ledger"))
                .validators(1)
                .names(ORGANISATION)
                .contract(new DossierContract())
                .genesis(Genesis.Builder::closedNetwork)
                .create();
        this.listen = "127.0.0.1:" + cluster.reservePort();
        this.address = "http://" + listen + "/assen/";
    }

    static String newRsaKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        byte[] encoded = generator.generateKeyPair().getPrivate().getEncoded();
        String label = "PRIVATE KEY-----\n";
        return "-----BEGIN " + label + Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END " + label;
    }

    /** What the provider must know: the address to return to. */
    String returnTo() {
        return address + "app/kit/sign-in.html";
    }

    /** What the provider must know: the client's public key. */
    String publicKeys() {
        return OpenIdProvider.at(URI.create(address), CLIENT_ID)
                .clientKey(clientKey)
                .build()
                .publicKeys();
    }

    /** Starts with a provider, and with further settings by their names after {@code sign-in.}. */
    void start(String issuer, Map<String, String> further) {
        Map<String, String> options = new HashMap<>(Map.of(
                KitOptions.ORGANISATION,
                ORGANISATION,
                "sign-in.provider",
                issuer,
                "sign-in.client-id",
                CLIENT_ID,
                "sign-in.client-key",
                clientKey.toString(),
                "sign-in.roles",
                "welfare=" + StaffRoom.ROLE));
        further.forEach((name, value) -> options.put("sign-in." + name, value));
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        cluster.directory(0).toString(),
                        Setting.APPLICATION,
                        StaffRoom.NAME,
                        Setting.GATEWAY_LISTEN,
                        listen,
                        Setting.GATEWAY_ADDRESSES,
                        address),
                options);
        started = Optional.of(settings);
        Mandate mandate = new Mandate(
                        ORGANISATION,
                        accountOf(settings, KitOptions.SERVICE),
                        List.of(cluster.identity(0).nodeId().key()))
                .office(StaffRoom.ROLE)
                .signIn(accountOf(settings, StaffSignIn.SIGNER), StaffRoom.ROLE);
        SqlProjection lists = SqlProjection.embedded(directory.resolve("lists"));
        cluster.start(0, node -> settings.addServices(node.holdFor(ORGANISATION), Optional.of(lists)));
        cluster.decide(mandate.calls().toArray(Call<?>[]::new));
        for (Shelf shelf : Shelf.values()) { // no name can be filed until the node has agreed to hold it
            RulesOf rules = new RulesOf(shelf.dataClass(ORGANISATION));
            await().atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ZERO)
                    .until(() -> cluster.node(0).query(rules).join().invited().isEmpty());
        }
    }

    private static AccountId accountOf(NodeSettings settings, String signer) {
        return AccountCodec.idOf(
                settings.applicationValues().orElseThrow().signer(signer).publicKey());
    }

    @Override
    public void close() {
        cluster.close();
        started.ifPresent(NodeSettings::close);
    }
}
