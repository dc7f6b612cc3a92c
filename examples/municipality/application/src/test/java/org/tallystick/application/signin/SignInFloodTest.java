package org.tallystick.application.signin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Definition;
import org.tallystick.application.KitFixture;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.application.signin.IdentityProvider.ProviderAnswer;
import org.tallystick.application.signin.StaffSignIn.BeginSignIn;
import org.tallystick.application.signin.StaffSignIn.FinishSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.AccessToken;

/** An attacker with many keys sends forged codes, which the provider is slow to reject. */
@Tag("slow")
@DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
class SignInFloodTest {
    private static final int KEYS = 24;
    private static final int SLOTS_PER_ADDRESS = 8;
    private static final String FORGED_CODE = "fake";
    private static final String OFFICE_ADDRESS = "127.7.0.1";

    private final DemoIdentityProvider persons = new DemoIdentityProvider().with("Anna", "welfare");
    private final AtomicInteger forgedCodes = new AtomicInteger();
    private final CompletableFuture<Void> rejection = new CompletableFuture<>();

    private final class SlowProvider implements IdentityProvider {
        @Override
        public URI begin(Attempt attempt, boolean mustAuthenticate) {
            return persons.begin(attempt, mustAuthenticate);
        }

        @Override
        public Authenticated finish(Attempt attempt, ProviderAnswer callback) {
            if (callback.code().equals(Optional.of(FORGED_CODE))) {
                forgedCodes.incrementAndGet();
                rejection.join();
            }
            return persons.finish(attempt, callback);
        }
    }

    private final class Office extends Application {
        @Override
        public String name() {
            return "office";
        }

        @Override
        protected void define(Definition office) {
            StaffSignIn.of(new SlowProvider(), office.setup().values().signer(StaffSignIn.SIGNER))
                    .role("welfare", "officer")
                    .install(office);
        }
    }

    @Test
    void staffAtAnotherAddressSignIn(@TempDir Path directory) throws IOException {
        ExecutorService flood = Executors.newFixedThreadPool(KEYS);
        try (KitFixture town = new KitFixture(directory, Office::new, "town").open(UnaryOperator.identity())) {
            Signer anna = town.key(0, "anna");
            ApplicationClient browser = town.client(0, anna);
            ProviderAnswer answer = new ProviderAnswer(Optional.of("Anna"), Optional.empty(), Optional.empty());
            FinishSignIn finish =
                    new FinishSignIn(browser.call(new BeginSignIn(false)).state(), answer);
            String signed = TypedJson.write(browser.sign(finish));
            try {
                for (int key = 0; key < KEYS; key++) {
                    ApplicationClient attacker = town.nonMember(0);
                    CompletableFuture.runAsync(() -> DemoIdentityProvider.signIn(attacker, FORGED_CODE), flood);
                }
                KitFixture.await("the flood", () -> forgedCodes.get() >= SLOTS_PER_ADDRESS);

                assertThat(finishFromTheOffice(town, anna, signed)).startsWith("HTTP/1.1 200");
                assertThat(forgedCodes).hasValue(SLOTS_PER_ADDRESS);
            } finally {
                flood.shutdownNow();
                rejection.complete(null);
            }
        }
    }

    private static String finishFromTheOffice(KitFixture town, Signer key, String json) throws IOException {
        URI gateway = town.address(0);
        AccessToken reader = AccessToken.sign(
                town.ledger(0).chainId(),
                AccessToken.fetchAudience(gateway),
                AccountCodec.idOf(key.publicKey()),
                town.clock().instant().plus(Duration.ofMinutes(5)),
                key);
        String request = String.join(
                "\r\n",
                "POST /app/FinishSignIn HTTP/1.1",
                "Host: " + gateway.getAuthority(),
                "Authorization: Bearer " + reader.token(),
                "Content-Type: application/json",
                "Content-Length: " + json.length(),
                "Connection: close",
                "",
                json);
        try (Socket socket =
                new Socket(gateway.getHost(), gateway.getPort(), InetAddress.getByName(OFFICE_ADDRESS), 0)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
