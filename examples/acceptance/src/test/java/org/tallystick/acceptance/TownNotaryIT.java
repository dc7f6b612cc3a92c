package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.anchor.notary.NotaryVerdict.Proven;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.examples.municipality.demo.NotaryDesk;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;

/** The notary's pages. Java checks the proofs of the page, and the page those of Java. */
class TownNotaryIT extends TownBrowser {
    /** Larger than the chunk size that the page reads. */
    private static final int LARGE = (8 << 20) + 77;

    private static final String CHECK = "Check the proof|Controleer het bewijs";
    private static final String EXISTED = "has not changed since|is sindsdien niet gewijzigd";
    private static final String DIFFERS = "Not proven|Niet bewezen";

    @TempDir
    private Path folder;

    private Path file(String name, byte[] content) throws IOException {
        return Files.write(folder.resolve(name), content);
    }

    private static void drop(Page page, String field, Path... files) {
        page.setInputFiles("[name=" + field + "]", files);
    }

    private Path download(Page page, String button, String name) {
        Path file = folder.resolve(name);
        page.waitForDownload(() -> press(page, button)).saveAs(file);
        return file;
    }

    private void check(Page page, Path proof, Path document) {
        drop(page, "proof", proof);
        drop(page, "documents", document);
        press(page, CHECK);
    }

    private static List<String> timesOn(Page page) {
        return Pattern.compile("\\d\\d?:\\d\\d")
                .matcher(page.innerText("main"))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private Proven proven(Path proof) throws IOException {
        LightClient client = town.ledger().trust().lightClient(new BftEngine()::finalityVerifier);
        return (Proven) NotaryProof.verify(Bytes.wrap(Files.readAllBytes(proof)), client);
    }

    @Test
    void anOwnerRecordsTwoVersionsAndSendsNothingOfThem() throws IOException {
        speak("nl");
        byte[] frames = new byte[LARGE];
        new Random(1).nextBytes(frames);
        Path film = file("film.mp4", frames);
        Path lease = file("huurcontract.pdf", "huur: 900".getBytes(UTF_8));
        Page page = open("notary");
        List<String> sent = new ArrayList<>();
        page.onRequest(request -> sent.add(request.url() + " " + request.postData()));

        drop(page, "documents", lease, film);
        look(page, "|huurcontract.pdf en film.mp4", "notary-record");
        Path first = download(page, "|Leg vast", "first.notary");
        look(page, "|Uw 2 documenten zijn vastgelegd", "notary-recorded");
        String code = page.innerText("p.code");
        List<String> recordedAt = timesOn(page);
        assertThat(proven(first).files()).containsExactlyInAnyOrder(NotarizedFile.of(lease), NotarizedFile.of(film));
        assertThat(String.join("\n", sent))
                .contains("RecordSignedRoot")
                .doesNotContain("huurcontract", NotarizedFile.of(lease).digest().toHex(), code.replace(" ", ""));

        go(page, "notary/version");
        drop(page, "documents", file("huurcontract-2.pdf", "huur: 950".getBytes(UTF_8)));
        drop(page, "earlier", first);
        type(page, "code", code);
        look(page, "|first.notary", "notary-version");
        Path second = download(page, "|Leg vast", "second.notary");
        assertThat(proven(second).follows(proven(first))).isTrue();

        go(page, "notary/check");
        check(page, first, lease);
        press(page, "|Details", "|Maak een bewijs voor één document");
        Path one = download(page, "|Download dit bewijs", "one.notary");
        look(page, EXISTED, "notary-check");
        assertThat(timesOn(page)).hasSize(1).isEqualTo(recordedAt);
        assertThat(proven(one).files()).containsExactly(NotarizedFile.of(film));
    }

    @Test
    void aSavedCopyChecksWithoutAnyService() throws IOException {
        speak("en");
        Path lease = file("lease.pdf", "rent: 900".getBytes(UTF_8));
        Path changed = file("changed.pdf", "rent: 990".getBytes(UTF_8));
        Page atTown = open("notary/check");
        Path copy = download(atTown, "Save a copy of this page|", "notary.html");
        byte[] made = new NotaryDesk(town.client(town.key("notary's visitor")))
                .notarize(List.of(NotarizedFile.of(lease)))
                .toBytes()
                .toArray();
        Path proof = file("lease.notary", made);
        made["tallystick/notar".length() + 40] ^= 1; // in the salt
        Path spoiled = file("spoiled.notary", made);

        Page page = visitor("en", 1280, copy.toUri().toString());
        page.context().setOffline(true);
        check(page, proof, lease);
        press(page, "What this page trusts|");
        look(page, EXISTED, "notary-saved");

        drop(page, "documents", changed);
        assertThat(page.innerText("main")).doesNotContain(text(EXISTED));
        press(page, CHECK);
        look(page, DIFFERS, "notary-differs");
        check(page, spoiled, lease);
        read(page, "proves nothing|");
        check(page, lease, lease);
        read(page, "not a proof of the notary|");
    }
}
