package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FOUNDATION;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.RevertedException;
import org.tallystick.api.Subscription;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.ClockPets;
import org.tallystick.fixtures.Jars;
import org.tallystick.fixtures.MorePets;
import org.tallystick.fixtures.Pets;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import tools.jackson.databind.JsonNode;

/** Releases over HTTP, and what is read after them. The node's application has only version 1 of {@link Pets}. */
@Tag("slow")
class GatewayReleaseTest extends GatewayFixture {
    private static final ContractId PETS = new ContractId("pets");

    /** Version 3, which brings an event of version 1 back with its fields swapped. */
    public static final class SwappedPets extends RecordContract {
        public record Paid(long fee, long cents) implements Event {}

        public SwappedPets() {
            super("pets", 3);
        }
    }

    private HttpResponse<String> packageJar(String query, byte[] jar) throws IOException {
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        form.write("--edge\r\nContent-Disposition: form-data; name=jar\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        form.write(jar);
        form.write("\r\n--edge--\r\n".getBytes(StandardCharsets.UTF_8));
        return send(request("/v1/packages" + query)
                .header("content-type", "multipart/form-data; boundary=edge")
                .POST(HttpRequest.BodyPublishers.ofByteArray(form.toByteArray())));
    }

    private byte[] bytes(String path) {
        return http.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofByteArray())
                .join()
                .body();
    }

    private Hash send(Call<?> call) {
        return ledger.account(MUNICIPALITY)
                .callForOutcome(call)
                .join()
                .receiptOrThrow()
                .transactionId();
    }

    @Test
    void aJarIsReviewedForTheNodesOwnGovernorAndComparedWithAProposal() throws Exception {
        open(new Pets());
        ContractCode code = LedgerGovernance.codeOf(new MorePets());
        String hash = code.hash().toHex();

        JsonNode packaged = json(packageJar("?language=nl", Jars.of(MorePets.class, ClockPets.class)));
        assertThat(packaged.at("/contracts/0/review/code").asString()).isEqualTo(hash);
        assertThat(packaged.at("/contracts/0/encoded").asString())
                .isEqualTo(code.encode().toHex());
        assertThat(packaged.at("/contracts/0/review/difference").toString()).contains("Kennel krijgt er SOUTH bij");
        assertThat(packaged.at("/problems/0").asString()).containsPattern("ClockPets.java:\\d+.*currentTimeMillis");
        assertThat(json(packageJar("", new byte[1 << 20])).at("/problems/0").asString())
                .contains("not a jar");
        assertThat(outcome(get("/v1/code/" + hash))).as("nothing is kept").isEqualTo("404 NOT_FOUND");

        Hash proposal = ledger.governance()
                .release(ledger.account(MUNICIPALITY), List.of(code))
                .join()
                .id();
        JsonNode review = json(get("/v1/proposals/" + proposal + "/preview")).at("/releases/0");
        assertThat(review.get("size").asInt()).isEqualTo(code.encode().size());
        assertThat(review.get("difference").toString()).contains("The event Paid is no longer emitted");
        assertThat(Sha256.hash(bytes("/v1/code/" + hash))).isEqualTo(code.hash());
        JsonNode compared = json(packageJar("?compare=" + hash, bytes("/v1/code/" + hash + "/jar")));
        assertThat(compared.at("/contracts/0/differences").toString()).isEqualTo("[]");
        assertThat(json(packageJar("?compare=" + hash, Jars.of(Pets.class))).get("contracts"))
                .isEmpty();

        signIn(FOUNDATION);
        assertThat(outcome(packageJar("", Jars.of(MorePets.class)))).isEqualTo("403 NOT_OWN_GOVERNOR");
        token = null;
        assertThat(outcome(packageJar("", new byte[0]))).isEqualTo("401 NO_STATEMENT");
    }

    @Test
    void whatEachVersionWroteReadsTheSameAfterARelease() throws Exception {
        open(new Pets());
        Hash paid = send(new Pets.Dog(3));
        long height = ledger.head().height();
        Hash reverted = send(new Pets.Dog(-1));
        List<String> paths =
                List.of("/v1/transactions/" + paid, "/v1/transactions/" + reverted, "/v1/blocks/" + height);
        List<String> before = paths.stream().map(path -> get(path).body()).toList();
        assertThat(before.get(0)).contains("\"cents\":\"30000\",\"fee\":\"5\"");
        assertThat(before.get(1)).contains("No dog is -1 years old.");

        Town.release(ledger, new MorePets());
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> ledger.state().versions(PETS).join().size() == 2);

        assertThat(paths.stream().map(path -> get(path).body())).isEqualTo(before);
        assertThat(get("/v1/streams/events?contract=pets&name=Paid&from=1&wait=false")
                        .body())
                .contains("30000");
        assertThat(get("/v1/openapi.json").body()).contains("PetsCatDraft", "/rows/Paid");
        assertThat(json(get("/v1/contracts/pets/versions"))
                        .at("/versions/1/code")
                        .asString())
                .isEqualTo(LedgerGovernance.codeOf(new MorePets()).hash().toHex());
        Proof schemaThen = Proof.read(Bytes.wrap(bytes("/v1/proofs/schemas/pets?height=" + height)));
        assertThat(((Claim.Held) schemaThen.claims().get(0)).key()).isEqualTo(StateKeys.schema(PETS, 1));
        assertThat(ledger.governance()
                        .review(LedgerGovernance.codeOf(new SwappedPets()), Locale.ENGLISH)
                        .join()
                        .problems())
                .anyMatch(problem -> problem.startsWith("Paid was Paid(cents: long, fee: long) in version 1"));

        assertThatAnOlderApplicationContinues();
    }

    private void assertThatAnOlderApplicationContinues() {
        CompletableFuture<Pets.Paid> old = new CompletableFuture<>();
        try (Subscription unused =
                ledger.subscribe(Pets.Paid.class, ChainCursor.START, event -> old.complete(event.event()))) {
            assertThat(old.join()).isEqualTo(new Pets.Paid(30_000, 5));
        }
        assertThat(ledger.account(MUNICIPALITY)
                        .callForOutcome(new Pets.Dog(4))
                        .join()
                        .events())
                .isEmpty();
        RevertedException tooOld = catchThrowableOfType(
                RevertedException.class,
                ledger.account(MUNICIPALITY).callForOutcome(new Pets.Dog(40)).join()::resultOrThrow);
        assertThat(tooOld).hasMessage("A dog of 40 is too old.");
        assertThat(tooOld.reason()).isEmpty();
    }

    @Test
    void aVersionWithoutConsentIsNamedAndAnApplicationThatWouldMisreadIsRejected() {
        open(Town.node(directory, new Pets()).contract(new SwappedPets()).governor(Town.id(Town.FAMILY)));
        assertThatThrownBy(() -> ledger.subscribe(SwappedPets.Paid.class, ChainCursor.START, event -> {}))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("Paid(fee: long, cents: long) is Paid(cents: long, fee: long) on the ledger");

        Town.release(ledger, new MorePets());

        await().pollInterval(Duration.ofMillis(20)).untilAsserted(() -> {
            JsonNode versions = json(get("/v1/contracts/pets/versions"));
            assertThat(versions.at("/coming/awaited").size()).isEqualTo(1);
            assertThat(versions.at("/coming/graceEndsAt").asString()).endsWith("Z");
            assertThat(versions.at("/missing/proposal").asString()).hasSize(64);
            assertThat(versions.at("/coming/announcedBy").toString()).isEqualTo("[]");
            assertThat(versions.at("/missing/awaitsConsent").toString()).isEqualTo("true");
        });
    }
}
