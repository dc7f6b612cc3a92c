package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.acceptance.PageIT.go;
import static org.tallystick.acceptance.PageIT.press;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.TallystickBuilder;
import org.tallystick.api.ProofRequest;
import org.tallystick.proof.Proof;
import org.tallystick.support.AtomicFiles;

/** The block explorer's verdicts on proof files, when the founder continues an early copy of its directory. */
@Timeout(300)
class ProofFilePageIT extends InBrowser {
    @TempDir
    private Path directory;

    @BeforeEach
    void copyTheFounder() throws IOException {
        node("first").open().close();
        AtomicFiles.copyTree(directory.resolve("first"), directory.resolve("copy"));
    }

    @AfterEach
    void noErrors() {
        assertThat(errors).isEmpty();
    }

    private TallystickBuilder node(String name) {
        return Tallystick.builder(directory.resolve(name))
                .gateway("127.0.0.1:0")
                .setting("gateway.public", "all");
    }

    private static Proof order(Tallystick ledger, String text) {
        ledger.log("orders").append(text).join();
        return ledger.log("orders").prove(0).join().proof();
    }

    private static Proof prove(Tallystick ledger, ProofRequest request) {
        return ledger.prove(request).join().resultOrThrow();
    }

    private static void check(Page page, Proof proof, String verdict) {
        page.setInputFiles(
                "[type=file]", new FilePayload("a.proof", "", proof.toBytes().toArray()));
        page.click("main form button");
        see(page, verdict);
    }

    @Test
    void whatTheFounderSignsAloneIsRejectedOnceTheLedgerHasGrown() throws IOException {
        Proof forged;
        try (Tallystick copy = node("copy").open()) {
            forged = order(copy, "300 lamps");
        }
        try (Tallystick first = node("first").listen("127.0.0.1:0").open();
                Tallystick second =
                        node("second").peers(first.operations().listenAddress()).join(first.genesisFile())) {
            Proof saved = order(first, "3 lamps");
            Page page = visitor("en", 1_280, first.gatewayUri().orElseThrow() + "#/proof");
            check(page, saved, "signed alone");

            first.addValidators(second.card()).join();
            Proof fresh = order(first, "a table");
            check(page, forged, "Not proven: this rests on one signer");
            inspect(page, "one-signer-en");
            check(page, fresh, "(2 of 2)");
            check(page, saved, "The present validators confirm");
        }
    }

    @Test
    void aHistoryIsUnchangedOnlyWithALinkToTheTrustFile() throws IOException {
        Path kept = directory.resolve("kept.json");
        ProofRequest history;
        Proof honest;
        try (Tallystick first = node("first").open()) {
            order(first, "3 lamps");
            first.trust().save(kept);
            history = ProofRequest.history(first.head().height());
            order(first, "a table");
            honest = prove(first, history);
        }
        try (Tallystick copy = node("copy").open()) {
            do {
                order(copy, "300 lamps");
            } while (copy.head().height() <= honest.attested().height());
            Page page = visitor("nl", 360, copy.gatewayUri().orElseThrow() + "#/trust");
            page.getByLabel("Vertrouwensbestand of controlepunt").setInputFiles(kept);
            press(page, "Gebruik het bestand");
            press(page, "Ik heb het van een lid: gebruik het");
            see(page, "Het komt uit uw vertrouwensbestand");

            go(page, "proof");
            check(page, prove(copy, history), "Dit bestand bewijst niets");
            check(page, prove(copy, history.linking(0)), "Niet bewezen");
            check(page, order(copy, "more"), "Het is niet gekoppeld aan uw controlepunt");
            check(page, honest, "is ongewijzigd");
            inspect(page, "unchanged-nl");
        }
    }
}
