package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.PollDesk.OpenPoll;
import org.tallystick.examples.municipality.demo.PollDesk.QuestionSpec;
import org.tallystick.model.Bytes;

/** Fills a town for {@link TownUpgradeIT}. Runs on the jars of an earlier release, so it uses only what both versions have. */
final class EarlierTown {
    static final int VOTERS = 4;
    static final String SCHEME = "Upgrade";

    private EarlierTown() {}

    /** Arguments: the town's directory, and the directory for the files that its users keep. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        Path kept = Files.createDirectories(Path.of(arguments[1]));
        BenefitsDemoData.startInThePast(directory);
        try (DemoTown town = resume(directory)) {
            town.open(ignoring());
            new BenefitsDemoData(town).seed();
            new AgreementDemoData(town).seed();
            CertificateDemoData.seed(town);
            startPoll(town, kept);
            exportProofs(town, kept);
            town.ledger().operations().backup(kept.resolve("ledger.backup")).join();
            Properties survey = new Properties();
            survey.putAll(TownSurvey.of(town));
            StringWriter text = new StringWriter();
            survey.store(text, null);
            Files.writeString(kept.resolve("survey"), text.toString());
            enrolCustomer(town, kept);
        }
        System.exit(0);
    }

    /** Prepares the town with all applications, without starting a node. */
    static DemoTown resume(Path directory) throws IOException {
        DemoTown town = new DemoTown(directory, DemoTopology.ALL_SUBJECTS, Set.of());
        town.anchorEvery(Duration.ofMinutes(1), Duration.ofDays(730));
        PollDesk.residents(town.population(), VOTERS);
        return town;
    }

    /** The versions report their progress with different types. */
    private static <T> Consumer<T> ignoring() {
        return step -> {};
    }

    /** Comes after the survey, which must not see a scheme that is in use during the upgrade. */
    private static void enrolCustomer(DemoTown town, Path kept) throws IOException {
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.offer(SCHEME, Form.BUDGET, Quantity.cents(1_000_000)));
        PrivateKey phone = Residents.activate(town, Residents.household(town, scheme), scheme);
        Files.write(kept.resolve("phone"), phone.seed(SecretAccess.granted()));
        Shopkeepers.admit(
                town, Shopkeepers.register(town, town.key("till"), Shopkeepers.details("De Tol", Trade.TOYS)), scheme);
    }

    /** The first voter votes for the first option. */
    private static void startPoll(DemoTown town, Path kept) throws IOException {
        PollDesk desk = new PollDesk(town);
        QuestionSpec question = QuestionSpec.oneOf("Een nieuw plein?", "Voor", "Tegen");
        OpenPoll poll = desk.open(desk.outline("Plein", "", Duration.ofHours(6), VOTERS, question), VOTERS);
        desk.vote(poll.id(), poll.codes().get(0), List.of(List.of(0)));
        Files.writeString(kept.resolve("poll"), poll.id());
    }

    private static void exportProofs(DemoTown town, Path kept) throws IOException {
        InvoiceDesk invoices = new InvoiceDesk(town.organisation(DemoTown.TOWN));
        DemoWait.await("an invoice", () -> !invoices.all().isEmpty());
        Files.write(
                kept.resolve("invoice.proof"),
                invoices.proof(invoices.all().get(0).id()));
        Files.write(kept.resolve("notary.proof"), notarize(town, "before"));
        Files.write(
                kept.resolve("knowledge"),
                new CertificateDesk(town).knowledgeFile().toArray());
    }

    /** Returns the proof of a file with this text. */
    static byte[] notarize(DemoTown town, String text) {
        return new NotaryDesk(town.client(town.key("author")))
                .notarizeSigned(List.of(NotarizedFile.of("minutes.txt", Bytes.utf8(text))), Optional.empty())
                .toBytes()
                .toArray();
    }
}
