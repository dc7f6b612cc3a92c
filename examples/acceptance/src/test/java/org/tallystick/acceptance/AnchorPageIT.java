package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.acceptance.PageIT.go;
import static org.tallystick.acceptance.PageIT.press;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.server.AnchorRoutes;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;

/** Anchors on the ledger's page: fetching one, trusting an authority, and checking a kept file against a rewritten ledger. */
class AnchorPageIT extends InBrowser {
    private final FakeTimeStampAuthority authority =
            new FakeTimeStampAuthority("Stamps", "seed", InstantSource.system(), Duration.ofDays(800));

    @TempDir
    private Path directory;

    private HttpGateway gateway;
    private AnchorService anchors;
    private Ledger ledger;

    @AfterEach
    void close() {
        ledger.close();
        assertThat(errors).isEmpty();
    }

    /** Each home has a ledger of the same genesis and keys. */
    private void open(String home) {
        gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("").routes(new AnchorRoutes());
        anchors = AnchorService.builder(Town.FAMILY, directory.resolve(home).resolve("anchors"))
                .witness(authority.witness())
                .poll(Duration.ofMillis(50))
                .build();
        ledger = Town.node(directory.resolve(home), new Anchors())
                .service(gateway)
                .service(anchors)
                .open();
        ledger.ready().join();
    }

    private void choose(Page page, String label, Path file) {
        page.getByLabel(label).setInputFiles(file);
    }

    @Test
    void aReaderKeepsAnAnchoredProofAndItExposesARewrittenHistory() throws Exception {
        open("honest");
        long height = Town.call(ledger, Town.grant(1, 90_000, "as agreed")).height();
        Page page = visitor("en", 1_280, gateway.uri() + "#/blocks/" + height);
        press(page, "Check this yourself");
        press(page, "Fetch the external anchor");
        see(page, "No witness has anchored this block yet");

        Town.decide(ledger, anchors.mandate());
        anchors.anchorNow();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> AnchorEvidence.find(ledger, height) instanceof AnchorEvidence.Lookup.Found);
        press(page, "Fetch the external anchor");
        see(page, "No witness that you trust confirms");
        Path kept = directory.resolve("kept.proof");
        page.waitForDownload(() -> press(page, "Download the proof with its anchor"))
                .saveAs(kept);
        AnchorEvidence evidence = AnchorEvidence.find(ledger, height).orElseThrow();
        Bytes proof =
                ledger.prove(ProofRequest.block(height)).join().resultOrThrow().toBytes();
        assertThat(kept)
                .hasBinaryContent(new AnchoredProof(proof, Optional.of(evidence))
                        .toBytes()
                        .toArray());

        trustTheAuthority(page, kept);
        go(page, "proof");
        choose(page, "Proof file", kept);
        press(page, "Check the file");
        see(page, "This existed no later than");
        press(page, "Compare with the history of this node");
        see(page, "are still those of the anchor");
        inspect(page, "anchored-proof-en");

        page.context().close();
        ledger.close();
        open("rewritten");
        for (int order = 1; ledger.head().height() < evidence.history().size(); order++) {
            Town.call(ledger, Town.grant(order, 900, "as agreed"));
        }
        Page phone = visitor("nl", 360, gateway.uri() + "#/proof");
        choose(phone, "Bewijsbestand", kept);
        press(phone, "Controleer het bestand");
        press(phone, "Vergelijk met de geschiedenis van deze node");
        see(phone, "zijn NIET die van het anker");
        inspect(phone, "anchored-proof-nl");
    }

    private void trustTheAuthority(Page page, Path noCertificate) throws IOException {
        go(page, "trust");
        choose(page, "Root certificate (PEM)", noCertificate);
        press(page, "Trust this authority");
        see(page, "This file has no certificate");
        choose(page, "Root certificate (PEM)", Files.writeString(directory.resolve("root.pem"), authority.rootPem()));
        press(page, "Trust this authority");
        see(page, "Stamps root");
        inspect(page, "authorities-en");
    }
}
