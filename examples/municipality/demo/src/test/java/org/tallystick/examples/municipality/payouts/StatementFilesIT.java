package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.DismissBankTask;
import org.tallystick.examples.municipality.payouts.BankOperations.ListBankTasks;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskRow;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.HighStreet.Seller;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PeriodView;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.Hash;

/** Statements that others wrote, through the town's upload. Their references are replaced by those of a real period. */
@Timeout(300)
class StatementFilesIT {
    private static final Path VECTORS = Path.of(System.getProperty("tallystick.vectors", "absent"));
    private static final Path INPUTS = VECTORS.resolveSibling("inputs/bank");
    private static final List<Long> CENTS = List.of(25_090L, 25_785L, 3_600L, 30_000L, 30_735L);

    private final DemoTown town = SharedTown.get();
    private final Treasury treasury = new Treasury(town);

    @Test
    void fiveTransfersArePaidHoweverTheBankWritesThemAndAHandwrittenReturnNeedsTwo() throws IOException {
        assumeTrue(Files.isDirectory(INPUTS));
        HighStreet street = new HighStreet(town, "Afschriften");
        Seller[] shops =
                CENTS.stream().map(cents -> street.open("Kraam " + cents)).toArray(Seller[]::new);
        long period = 0;
        for (String name :
                List.of("1-version-02", "3-padded-amounts", "4-batch-without-details", "6-ok-batch-with-details")) {
            for (int i = 0; i < shops.length; i++) {
                street.sell(shops[i], CENTS.get(i));
            }
            period = street.close(shops);
            UploadReport report = treasury.uploadAlone(input(name, period));
            assertThat(report.debited()).as(name).isEqualTo(5);
            assertThat(report.tasks()).as(name).isEmpty();
        }

        UploadReport forged = treasury.uploadAlone(input("8-return-written-by-hand", period));
        Hash order = town.officer(0).submit(forged.order().orElseThrow());
        assertThatThrownBy(() -> town.officer(0).approve(order)).hasMessage("SamePerson");
        assertThat(street.owed(shops[0])).isEmpty();
        town.catchUp();
        assertThat(HighStreet.warnings(town.auditor(), order))
                .containsExactly("payouts.provesNothing", "payouts.unbalanced");
        town.officer(1).reject(order);
        TaskRow task = street.task(forged);
        assertThat(task.upload().orElseThrow().uploader().staff().name()).isEqualTo("Olga Visser");
        assertThat(town.auditor().call(new ListBankTasks()).tasks())
                .extracting(TaskRow::id)
                .contains(task.id());
        assertThat(street.settlement(shops[0].in(period))).isEqualTo(Settlement.DEBITED);
    }

    private byte[] input(String name, long period) throws IOException {
        String ordered = Files.readString(INPUTS.resolve("0-payment-file.xml"));
        List<String> references = Pattern.compile("<EndToEndId>(.*?)<")
                .matcher(ordered)
                .results()
                .map(found -> found.group(1))
                .toList();
        PeriodView view = treasury.period(period);
        String text = Files.readString(INPUTS.resolve(name + ".xml"))
                .replace("NL22TEST4170000001", DemoTown.IBAN)
                .replace("c8983756671f754bca30-1", view.fileId());
        for (PayoutRow payout : view.payouts()) {
            text = text.replace(references.get(CENTS.indexOf(payout.cents())), payout.reference());
        }
        return HighStreet.bytes(text);
    }

    @Test
    void aShopCannotRegisterAnAccountOutsideSepa() {
        ShopDetails turkish =
                Shopkeepers.details("Speelgoed Ver Weg", Trade.TOYS).withIban("TR610000100000000000000001");
        assertThatThrownBy(() -> Shopkeepers.admitted(town, turkish)).hasMessageMatching("(?i).*(sepa|iban).*");
    }

    @Test
    void statementsOfOthersAreReadAndNoneIsSilentlyAccepted() throws IOException {
        assumeTrue(Files.isDirectory(VECTORS.resolve("camt")));
        List<Path> files;
        try (Stream<Path> all = Files.list(VECTORS.resolve("camt"))) {
            files = all.filter(file -> file.toString().endsWith(".xml")).toList();
        }
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            byte[] content = Files.readAllBytes(file);
            if (file.toString().contains("wrong")) {
                assertThatThrownBy(() -> treasury.upload(content)).hasMessageStartingWith("BankFile.");
                continue;
            }
            UploadReport report = treasury.upload(content);
            assertThat(report.debited()).isZero();
            assertThat(report.tasks()).as(file.toString()).isNotEmpty();
            report.tasks().forEach(task -> town.officer(0).call(new DismissBankTask(task)));
        }
    }
}
