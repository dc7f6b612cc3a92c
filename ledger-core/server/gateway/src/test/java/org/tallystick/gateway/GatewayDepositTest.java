package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.store.InMemoryAttachments;
import tools.jackson.databind.JsonNode;

/** Deposits over HTTP, at a node that holds the class. */
@Tag("slow")
class GatewayDepositTest extends GatewayFixture {
    private static final String PATH = "/v1/deposits/grants/Bill";
    private static final String BILL = part("name", "Saartje") + part("scan", "scanned");

    @BeforeEach
    void openACustodian() {
        InMemoryAttachments attachments = new InMemoryAttachments();
        gateway.publicScope("client");
        open(Town.node(directory).attachments(attachments, attachments));
        Town.decide(
                ledger,
                new SetClass(
                        new DataClass("Town hall", "benefits"),
                        1,
                        0,
                        List.of(ledger.nodeId().key())));
        signIn(FAMILY);
    }

    @Test
    void aRetentionClassWithoutACancellationPeriodGets72Hours() {
        Map<String, Object> fields = new HashMap<>(Map.of(
                "dataClass", Map.of("organisation", "Town hall", "name", "notes"), "days", 30, "nodes", List.of()));

        assertThat(draftOfClass(fields)).contains(encodedClass(72));
        fields.put("cancellationHours", 0);
        assertThat(draftOfClass(fields)).contains(encodedClass(0));
    }

    private String draftOfClass(Map<String, Object> fields) {
        Object draft = Map.of("sender", Town.id(FAMILY).toString(), "call", fields);
        return post("/v1/contracts/attachments/calls/SetClass", draft).body();
    }

    private String encodedClass(int hours) {
        SetClass call = new SetClass(new DataClass("Town hall", "notes"), 30, hours, List.of());
        return EncodedCall.of(ledger.state().codec(SetClass.class), call).call().toHex();
    }

    private static String part(String name, String content) {
        return "--edge\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + content + "\r\n";
    }

    private static String jsonPart(String name, String json) {
        return part(name, json).replaceFirst("\r\n\r\n", "\r\nContent-Type: application/json\r\n\r\n");
    }

    private HttpResponse<String> deposit(String target, String parts) {
        return send(request(target)
                .header("content-type", "multipart/form-data; boundary=edge")
                .POST(HttpRequest.BodyPublishers.ofString(parts + "--edge--\r\n")));
    }

    private JsonNode prove(PrivateKey sender, JsonNode attachment) {
        JsonNode draft = json(post(
                "/v1/contracts/grants/calls/Prove",
                Map.of("sender", Town.id(sender).toString(), "call", Map.of("bill", attachment))));
        Bytes signature =
                sender.sign(Bytes.fromHex(draft.get("message").asString()).toArray());
        List<String> signatures = List.of(sender.publicKey() + ":" + signature.toHex());
        return json(post("/v1/transactions", Map.of("body", draft.get("body"), "signatures", signatures)));
    }

    @Test
    void onlyTheDepositorCanNameADepositAndJavaReadsItBack() throws IOException {
        String scan = "--edg\r\n".repeat(60_000);
        JsonNode made = json(deposit(PATH, part("scan", scan) + part("name", "Zoë \"Z\"")));
        Hash commitment = Hash.fromHex(made.get("commitment").asString());

        assertThat(prove(MUNICIPALITY, made.get("attachment")).toString()).contains("WrongDeposit");
        assertThat(prove(FAMILY, made.get("attachment")).at("/receipt/result")).isEqualTo(made.get("commitment"));
        Grants.Bill read =
                ledger.attachments().read(commitment, Town.id(FAMILY), "").as(Grants.Bill.class);
        assertThat(read.name()).isEqualTo("Zoë \"Z\"");
        assertThat(Bytes.wrap(read.scan().open().readAllBytes())).isEqualTo(Bytes.utf8(scan));

        JsonNode ofJson = json(post(PATH, Map.of("name", "Şahin\n", "scan", "+/8=")));
        Hash second = Hash.fromHex(
                prove(FAMILY, ofJson.get("attachment")).at("/receipt/result").asString());
        read = ledger.attachments().read(second, Town.id(FAMILY), "").as(Grants.Bill.class);
        assertThat(read.name()).isEqualTo("Şahin\n");
        assertThat(read.scan().open().readAllBytes()).asHexString().isEqualTo("FBFF");

        String random = part("_random", Hash.ZERO.toHex());
        assertThat(Stream.of(1, 2)
                        .map(again -> json(deposit(PATH, random + BILL)).at("/attachment/deposit/root")))
                .as("a depositor cannot make the salts weak")
                .doesNotHaveDuplicates();
    }

    @Test
    void whatIsRejectedIsNeitherStoredNorQuoted() throws IOException {
        String scan = part("scan", "Saartje");
        assertThat(Stream.of(
                                scan,
                                BILL + part("Saartje", "Saartje"),
                                BILL + part("name", "Saartje"),
                                BILL + part("_random", "Saartje"),
                                scan + jsonPart("name", "Saartje"),
                                scan + jsonPart("name", "{\"Saartje\":1}"),
                                scan + part("name", "Saartje".repeat(10_000)))
                        .map(parts -> deposit(PATH, parts)))
                .allSatisfy(response -> {
                    assertThat(outcome(response)).isEqualTo("400 MALFORMED");
                    assertThat(response.body()).doesNotContain("Saartje");
                });
        assertThat(outcome(deposit(PATH + "?keptFor=Elsewhere", BILL))).isEqualTo("422 UnknownClass");
        assertThat(outcome(deposit(PATH + "?keptFor=" + "x".repeat(65), BILL))).isEqualTo("400 MALFORMED");
        assertThat(outcome(deposit("/v1/deposits/grants/Give", BILL))).isEqualTo("404 NOT_FOUND");
        assertThat(outcome(post(PATH, "{}"))).isEqualTo("400 MALFORMED");
        assertThat(outcome(send(request(PATH).POST(HttpRequest.BodyPublishers.ofString("name=Saartje")))))
                .isEqualTo("415 MALFORMED");

        String head = "POST " + PATH + " HTTP/1.1\nHost: HOST\nContent-Length: ";
        assertThat(status(raw(head + "8388609\n\n"))).isEqualTo("413");
        assertThat(status(raw(head + "8388608\n\n"))).as("before its body").isEqualTo("401");
        assertThat(ledger.attachments().usage().count()).isZero();
    }
}
