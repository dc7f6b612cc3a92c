package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.TallystickCli;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.InvoiceDesk;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.demo.WorkDesk;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Browser tests for the overview, an invoice and its files, and third-party verification of its proof. */
class RegionInvoicesIT extends TownBrowser {
    /** Sorts before the titles of other tests, so it is on the first page of the overview. */
    private static final String TITLE = "Aanleg van de dijkweg";

    private static final String RATE = "Werkvoorbereider";

    private final DemoOrganisation client = town.organisation(DemoTown.TOWN);
    private final DemoOrganisation supplier = town.organisation(DemoTown.NEIGHBOUR);

    @TempDir
    private Path directory;

    RegionInvoicesIT() {
        super(DemoTopology.SMALL_REGION);
    }

    @Test
    void anInvoiceIsFoundFromTheOverviewAndAThirdPartyChecksItsProof() throws IOException {
        Hash agreement = agreeAndWork();
        InvoiceId id = new InvoiceDesk(client).await(agreement, 1).get(0).id();

        speak("en");
        Page desk = staff(client, Organisation.MANAGER, 0, "contracts");
        look(desk, TITLE, "overview");
        go(desk, "contracts/invoices?agreement=" + agreement.toHex());
        look(desk, "€3,972.78", "invoices");
        desk.getByText(id.printed()).click();
        look(desk, "Your browser has checked the proof", "invoice");
        desk.pdf(new Page.PdfOptions().setPreferCSSPageSize(true).setPath(Path.of("target/screenshots/invoice.pdf")));
        assertThat(save(desk, "E-invoice (Peppol)")).hasBinaryContent(new InvoiceDesk(supplier).xml(id));
        checkAsAThirdParty(save(desk, "Save the proof"), id);
        showAnotherAmount(desk, id);

        speak("nl");
        Page phone = staff(supplier, Organisation.TEAM_LEAD, 0, "contracts");
        look(phone, TITLE, "overview");
        go(phone, pathOf(id));
        look(phone, "Uw browser heeft het bewijs gecontroleerd", "invoice");
        go(phone, "contracts/year-end?year=" + id.year());
        look(phone, "Opbrengsten van", "year-end");
    }

    /** Two statements are billed, for 3,283.29 euros without VAT, and a third waits for the client. */
    private Hash agreeAndWork() {
        LocalDate today = town.today();
        TermsDesk.publish(client);
        TermsDesk.publish(supplier);
        TermsDesk.budget(client, today.getYear(), 100_000_000);
        TermsBuilder terms = new TermsBuilder(
                        TermsDesk.partyOf(client),
                        TermsDesk.partyOf(supplier),
                        today.withDayOfMonth(1),
                        today.plusYears(1))
                .titleAndDescription(TITLE, "")
                .maximum(1_000_000)
                .rate(RATE, 8_733)
                .rate("Landmeter", 6_050);
        Hash agreement = TermsDesk.agree(terms.build(), client, supplier);
        List<DeskStatement> works = WorkDesk.prepare(
                supplier.teamLead(),
                agreement,
                YearMonth.from(today),
                List.of(
                        WorkDesk.total("Ada Kuipers", RATE, 3_725),
                        WorkDesk.total("Bas Molenaar", "Landmeter", 50),
                        WorkDesk.total("Cas Veenstra", RATE, 800)));
        WorkDesk.approve(supplier.manager(), works);
        client.catchUpWith(supplier);
        WorkDesk.accept(client.manager(), works.subList(0, 2));
        return agreement;
    }

    private static String pathOf(InvoiceId id) {
        return "contracts/invoice?supplier=%s&year=%d&number=%d"
                .formatted(id.supplier().name(), id.year(), id.number());
    }

    private Path save(Page page, String button) {
        Download download =
                page.waitForDownload(() -> page.getByText(button).first().click());
        Path file = directory.resolve(download.suggestedFilename());
        download.saveAs(file);
        return file;
    }

    private void checkAsAThirdParty(Path proof, InvoiceId id) throws IOException {
        StringWriter report = new StringWriter();
        assertThat(checkProof(proof, report)).as("%s", report).isZero();
        assertThat(report.toString().replace("\"", ""))
                .contains("year:" + id.year() + ",number:" + id.number(), "net:328329", "gross:397278", "state:SIGNED")
                .contains(new InvoiceDesk(client).show(id).document().seller().iban())
                .contains("approver:{key:", "decider:{key:")
                .doesNotContain("Kuipers", "Molenaar", TITLE);

        Files.write(proof, withHigherTotal(Files.readAllBytes(proof)));
        StringWriter rejection = new StringWriter();
        assertThat(checkProof(proof, rejection)).isOne();
        assertThat(rejection.toString()).contains("proves nothing (BAD_CLAIM)");
    }

    /** Forges the total and recomputes the file's checksum. */
    private static byte[] withHigherTotal(byte[] proof) {
        HexFormat hex = HexFormat.of();
        String content = hex.formatHex(proof, 0, proof.length - Hash.SIZE);
        String total = hex.toHexDigits(397_278L);
        assertThat(content).contains(total);
        String forged = content.replace(total, hex.toHexDigits(997_278L));
        return hex.parseHex(
                forged + Sha256.hash(Bytes.wrap(hex.parseHex(forged))).toHex());
    }

    private int checkProof(Path proof, StringWriter output) {
        Path genesis = town.home(DemoTopology.INSURER).resolve("genesis.json");
        return TallystickCli.run(output, output, "check-proof", proof.toString(), "--genesis", genesis.toString());
    }

    /** The node shows a total that the ledger does not have. */
    private void showAnotherAmount(Page page, InvoiceId id) {
        page.route("**/app/ShowInvoice", route -> {
            String honest = route.fetch().text();
            route.fulfill(new Route.FulfillOptions()
                    .setContentType("application/json")
                    .setBody(honest.replace("328329", "928329")));
        });
        go(page, pathOf(id));
        read(page, "The proof says something else than this page");
    }
}
