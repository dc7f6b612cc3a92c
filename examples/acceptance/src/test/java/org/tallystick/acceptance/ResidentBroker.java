package org.tallystick.acceptance;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.signin.OpenIdProvider;
import org.tallystick.examples.municipality.demo.DemoResident;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.support.AtomicFiles;

/**
 * The npm package {@code oidc-provider} as the identity broker of a running demo town, with encrypted ID tokens and a sector
 * prefix. It restarts the town's node, and does so again on {@link #close} to restore the demo broker.
 */
final class ResidentBroker implements AutoCloseable {
    private static final String PREFIX = "application.resident-sign-in.";

    private final DemoTown town;
    private final OpenIdProcess provider;

    /** @param directory for the client's keys */
    ResidentBroker(DemoTown town, Path directory) throws IOException, GeneralSecurityException {
        this.town = town;
        Path clientKey = newKeyFile(directory.resolve("resident-client.pem"));
        Path decryptionKey = newKeyFile(directory.resolve("resident-decryption.pem"));
        String publicKeys = OpenIdProvider.at(town.uri(), StaffRoomNode.CLIENT_ID)
                .clientKey(clientKey)
                .decryptionKey(decryptionKey)
                .build()
                .publicKeys();
        Map<String, String> residents =
                Stream.of(DemoResident.values()).collect(Collectors.toMap(DemoResident::bsn, DemoResident::fullName));
        this.provider = new OpenIdProcess(
                town.uri().resolve("/app/kit/resident-sign-in.html").toString(), publicKeys, residents);
        restartWith(Map.of(
                PREFIX + "provider",
                provider.issuer,
                PREFIX + "client-id",
                StaffRoomNode.CLIENT_ID,
                PREFIX + "client-key",
                clientKey.toString(),
                PREFIX + "decryption-key",
                decryptionKey.toString(),
                PREFIX + "bsn-claim",
                "nin",
                PREFIX + "levels",
                "substantial"));
    }

    private static Path newKeyFile(Path file) throws IOException, GeneralSecurityException {
        AtomicFiles.restrictToOwner(Files.writeString(file, StaffRoomNode.newRsaKey()));
        return file;
    }

    private void restartWith(Map<String, String> settings) throws IOException {
        town.set(DemoTown.TOWN, settings);
        town.start(DemoTown.TOWN);
        town.awaitServing(DemoTown.TOWN);
    }

    /** Chooses a resident on the broker's page, to which the application's sign-in button has led. */
    void signIn(Page page, DemoResident resident) {
        signIn(page, resident, "substantial");
    }

    /** @param level {@code low} or {@code substantial} */
    void signIn(Page page, DemoResident resident, String level) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(resident.fullName() + ", " + level))
                .click();
    }

    @Override
    public void close() throws IOException {
        provider.close();
        restartWith(Map.of(PREFIX + "provider", "demo"));
    }
}
