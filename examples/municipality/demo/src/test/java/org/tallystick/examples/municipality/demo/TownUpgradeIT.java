package org.tallystick.examples.municipality.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.Orders.Summary;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.certificates.CertificateRegistrySnapshot;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.cli.ControlServer;
import org.tallystick.cli.TallystickCli;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListAgreements;
import org.tallystick.examples.municipality.app.TownApplication;
import org.tallystick.examples.municipality.audit.AuditOperations.ShowBooks;
import org.tallystick.examples.municipality.care.CareOperations.ListCareCases;
import org.tallystick.examples.municipality.certificates.CertificateOperations.FindCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ShowCertificate;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.requests.RequestOperations.MyRequests;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.examples.municipality.till.SalesOperations.ListSales;
import org.tallystick.examples.municipality.till.SalesOperations.SalesPage;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.proof.LightClient;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import tools.jackson.databind.json.JsonMapper;

/**
 * Upgrades a town of an earlier release with the commands of {@code run-a-town.md}. The property {@code tallystick.previous} names
 * a built checkout of that release. Its nodes are processes, and an upgraded node runs in this JVM.
 */
@Tag("on-demand")
@Timeout(1_800)
class TownUpgradeIT {
    private static final Path GUIDE = Path.of("../docs/run-a-town.md");
    private static final Pattern BLOCK = Pattern.compile("```sh\n# (.*)\n([^`]*)```");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The demo keeps the foundation's node in this JVM, so it is the first to be upgraded. */
    private static final List<String> EVERYBODY =
            List.of(DemoTown.FOUNDATION, DemoTown.NEIGHBOUR, DemoTown.TOWN, DemoTown.AUDITOR, DemoTopology.INSURER);

    @TempDir
    private Path directory;

    private final Map<String, Process> earlier = new ConcurrentHashMap<>();
    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
    private DemoTown town;
    private String proposal = "";

    @AfterEach
    void end() throws Exception {
        earlier.values().forEach(process -> process.destroyForcibly().onExit().join());
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @Test
    void nothingIsLostOrDoubledAndAllApplicationsWriteUnderTheNewProtocol() throws Exception {
        awaitExit("program", runEarlier("program", EarlierTown.class, directory.resolve("town"), kept("")));
        resumeWithEarlierNodes();
        assertThat(town.ledger().genesis().contracts())
                .as("no contract needs a release")
                .containsAll(new TownApplication()
                        .contracts().stream().map(ContractRefs::of).toList());
        Customer customer = new Customer();

        List<MatchResult> blocks = BLOCK.matcher(upgradeSection()).results().toList();
        for (MatchResult block : blocks) {
            String who = block.group(1).replace("kerfstede", DemoTown.TOWN);
            for (String organisation : who.equals("everybody") ? EVERYBODY : List.of(who.split(", "))) {
                customer.paysDuring(new FutureTask<>(() -> type(organisation, block.group(2))));
            }
        }
        assertThat(earlier.values()).noneMatch(Process::isAlive);
        await().atMost(TIMEOUT)
                .until(() -> EVERYBODY.stream()
                        .allMatch(name -> town.node(name).config().parameters().protocol() == Parameters.MAX_PROTOCOL));

        customer.pay();
        customer.assertBookedOnce();
        assertSameAnswers();
        assertKeptFilesVerify();
        benefitsGoOn();
        papersGoOn();
        agreementsAndCareGoOn();
        pollIsFinished();
    }

    private static String upgradeSection() throws IOException {
        return Files.readString(GUIDE).split("\n## Upgrade\n")[1].split("\n## ")[0];
    }

    private Path kept(String name) {
        return directory.resolve("kept").resolve(name);
    }

    private Process runEarlier(String name, Class<?> main, Object... arguments) {
        String checkout = Objects.requireNonNull(
                System.getProperty("tallystick.previous"), "set tallystick.previous to a built checkout");
        Path jars = Path.of(checkout, "examples/municipality/demo/target");
        String classPath = String.join(
                File.pathSeparator,
                jars.resolve("demo.jar").toString(),
                jars.resolve("lib") + File.separator + "*",
                Path.of("target/test-classes").toAbsolutePath().toString());
        ProcessBuilder java = new ProcessBuilder(System.getProperty("java.home") + "/bin/java");
        java.command()
                .addAll(ChildJvm.command(main)
                        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:ReservedCodeCacheSize=128m")
                        .jvmOptions("-Djava.io.tmpdir=" + directory)
                        .arguments(arguments)
                        .exitsOnEndOfInput()
                        .javaArguments(classPath, List.of()));
        try {
            Process process = java.redirectErrorStream(true)
                    .redirectOutput(directory.resolve(name + ".log").toFile())
                    .start();
            earlier.put(name, process);
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitExit(String name, Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        assertThat(process.waitFor())
                .as(Files.readString(directory.resolve(name + ".log")))
                .isZero();
    }

    private void resumeWithEarlierNodes() throws IOException {
        town = EarlierTown.resume(directory.resolve("town"));
        opened.push(town);
        for (String name : EVERYBODY.subList(1, EVERYBODY.size())) {
            int index = town.topology().ids().indexOf(name);
            town.startNextWith(
                    name, () -> runEarlier(name, DemoTownNode.class, town.directory(), index, town.home(name)));
        }
        town.open(step -> {});
        new AccessDemoData(town).changeRegister();
        assertThat(town.ledger().config().parameters().protocol()).isLessThan(Parameters.MAX_PROTOCOL);
    }

    /** Runs a block of the guide at one organisation. */
    private Void type(String organisation, String block) throws Exception {
        for (String line : block.lines().toList()) {
            String[] words = line.replace("PROPOSAL", proposal)
                    .substring("tallystick ".length())
                    .split(" ");
            switch (words[0]) {
                case "run" -> restart(organisation);
                case "propose" ->
                    proposal = new JsonMapper()
                            .readTree(cli(organisation, words, "--json"))
                            .findValue("id")
                            .asString();
                case "status" -> cli(organisation, words, "--timeout", Long.toString(TIMEOUT.toSeconds()));
                default -> cli(organisation, words);
            }
        }
        return null;
    }

    /** Like {@code tallystick run}, but with the demo's clock. */
    private void restart(String organisation) throws Exception {
        if (earlier.containsKey(organisation)) {
            awaitExit(organisation, earlier.get(organisation));
            town.start(organisation);
        }
        NodeSettings settings = DemoTownNode.settingsIn(town.home(organisation));
        ControlServer control = new ControlServer(settings);
        opened.push(settings);
        opened.push(control);
        control.start(town.node(organisation));
    }

    private String cli(String organisation, String[] words, String... more) {
        String[] home = {"-d", town.home(organisation).toString()};
        String[] all = Stream.of(home, words, more).flatMap(Stream::of).toArray(String[]::new);
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        int code = TallystickCli.run(output, errors, all);
        // A passing warning, such as of a peer that has just restarted, gives status the code 9.
        assertThat(code)
                .as("%s: %s%s", List.of(all), output, errors)
                .isIn(words[0].equals("status") ? List.of(0, 9) : List.of(0));
        return output.toString();
    }

    /** Enrolled by the earlier release. Each payment has another amount, which identifies it in the shop's sales. */
    private final class Customer {
        private final Scheme scheme = town.officer(0).call(new ListSchemes()).stream()
                .filter(listed -> listed.offer().title().equals(EarlierTown.SCHEME))
                .findFirst()
                .orElseThrow()
                .scheme();
        private final Till till = new Till(town, town.key("till"), Trade.TOYS);
        private final PayingPhone phone;
        private final List<Long> confirmed = new ArrayList<>();
        private long cents = 100; // above the scheme's minimum

        Customer() throws IOException {
            phone = new PayingPhone(town, PrivateKey.fromSeed(Files.readAllBytes(kept("phone"))));
        }

        void pay() {
            till.pay(phone, scheme, Quantity.cents(++cents));
            confirmed.add(cents);
        }

        /** A payment may fail while a node restarts, but not afterwards. A new family needs two custodians. */
        void paysDuring(FutureTask<Void> step) throws Exception {
            new Thread(step, "operator").start();
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptions()
                    .until(() -> {
                        if (!step.isDone()) {
                            pay();
                        }
                        return step.isDone();
                    });
            step.get();
            pay();
            Residents.unprinted(town, scheme);
        }

        void assertBookedOnce() {
            List<Long> booked = new ArrayList<>();
            Optional<Long> next = Optional.empty();
            do {
                SalesPage page = till.client().call(new ListSales(Optional.empty(), next));
                page.sales().forEach(sale -> booked.add(sale.amount().units().units()));
                next = page.next();
            } while (next.isPresent());
            assertThat(booked).containsAll(confirmed).doesNotHaveDuplicates();
            town.catchUp();
            long spent = booked.stream().mapToLong(Long::longValue).sum();
            assertThat(town.auditor().call(new ShowBooks(scheme)).owed()).isEqualTo(spent);
        }
    }

    /** The staff have signed in at the earlier nodes, and do not sign in again. */
    private void assertSameAnswers() throws IOException {
        Properties before = new Properties();
        before.load(new StringReader(Files.readString(kept("survey"))));
        Map<String, String> after = TownSurvey.of(town);
        assertThat(before).isNotEmpty();
        SoftAssertions.assertSoftly(softly -> before.forEach((question, answer) ->
                softly.assertThat(after.get(question)).as("%s", question).isEqualTo(answer)));
    }

    private void assertKeptFilesVerify() throws IOException {
        assertProofVerifies(kept("invoice.proof"));
        assertNotarized("before", kept("notary.proof"));
        Genesis genesis = town.ledger().genesis();
        RocksDbStorage store = RocksDbStorage.at(directory.resolve("restored"));
        assertThat(LedgerStores.restore(kept("ledger.backup"), store, genesis, new BftEngine()))
                .isPositive();
        assertThat(LedgerStores.verify(store, genesis, /* full= */ true).clean())
                .isTrue();
    }

    private void assertNotarized(String text, Path proof) throws IOException {
        Path file = Files.writeString(kept("minutes.txt"), text);
        assertProofVerifies(proof, "--files", file.toString());
    }

    private void assertProofVerifies(Path proof, String... options) {
        Path trust = town.home(DemoTown.AUDITOR).resolve("trust.json");
        cli(DemoTown.AUDITOR, new String[] {"check-proof", proof.toString(), "--trust", trust.toString()}, options);
    }

    /** The earlier release has left an order that admits a shop, a claim, and a phone. */
    private void benefitsGoOn() {
        Summary waiting = town.officer(0).call(ListOrders.first(true)).orders().get(0);
        assertThat(town.officer(0).approve(waiting.order()).failed()).isZero();
        Hash family = FamiliesDesk.family(
                        town, DemoPeople.withParent(1, town.today()).number())
                .id();
        Phone phone = Phone.activate(town, Residents.resident(town, family).letter());
        Caseworker.approve(
                town,
                "In order",
                phone.client().call(new MyRequests()).claims().get(0).id());
        Treasury treasury = new Treasury(town);
        long period = treasury.payOut(new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS));
        assertThat(treasury.period(period).row().payouts()).isPositive();
        assertThat(treasury.period(period).row().open()).isZero();
    }

    /** A verifier updates its data of the earlier release, and the earlier key signs another certificate. */
    private void papersGoOn() throws Exception {
        CertificateDesk desk = new CertificateDesk(town);
        desk.onPaper(List.of(CertificateDesk.extract(DemoResident.SINGLE_ADULT.bsn())));
        LightClient verifier = LightClient.of(town.ledger().genesis(), new BftEngine()::finalityVerifier);
        CertificateRegistrySnapshot old =
                CertificateRegistrySnapshot.verify(verifier, Bytes.copyOf(Files.readAllBytes(kept("knowledge"))));
        ApplicationClient officer = town.certificateOfficer(0);
        List<String> papers = officer.call(new FindCertificates("")).stream()
                .map(line -> officer.call(new ShowCertificate(line.id())).paper())
                .toList();
        long height = town.node(DemoTown.TOWN).head().height();
        await().atMost(TIMEOUT).until(() -> desk.knowledge().height() >= height);
        CertificateRegistrySnapshot updated = old.updatedBy(verifier, desk.knowledgeFile());
        assertThat(papers)
                .extracting(paper -> updated.check(paper, town.now()).status())
                .containsExactlyInAnyOrder(Status.VALID, Status.VALID, Status.REVOKED, Status.VALID);
        assertNotarized("after", Files.write(kept("later.proof"), EarlierTown.notarize(town, "after")));
    }

    /** The town works for its neighbour under an earlier agreement, and the foundation cares for a client of the insurer. */
    private void agreementsAndCareGoOn() throws IOException {
        DemoOrganisation supplier = town.organisation(DemoTown.TOWN);
        DemoOrganisation client = town.organisation(DemoTown.NEIGHBOUR);
        Hash agreement = supplier.budgetHolder(0).call(new ListAgreements()).stream()
                .filter(listed -> !listed.isClient())
                .findFirst()
                .orElseThrow()
                .id();
        InvoiceDesk invoices = new InvoiceDesk(client);
        int billed = invoices.of(agreement).size();
        YearMonth month = YearMonth.from(town.today()).minusMonths(1);
        List<DeskStatement> work = WorkDesk.prepare(
                supplier.teamLead(), agreement, month, List.of(WorkDesk.total("Noor Visser", "Uurtarief", 800)));
        WorkDesk.approve(supplier.manager(), work);
        client.catchUpWith(supplier);
        WorkDesk.accept(client.manager(), work);
        assertThat(invoices.await(agreement, billed + 1)).hasSize(billed + 1);
        new BooksDesk(client).awaitDelivered();

        CareDesk care = new CareDesk(town.organisation(DemoTown.FOUNDATION));
        int cases = care.office().call(new ListCareCases("")).size();
        care.week(CareDesk.mother(100, DemoTopology.INSURER, town.today().minusDays(10)), 0, CareDesk.FULL_WEEK);
        assertThat(care.office().call(new ListCareCases(""))).hasSize(cases + 1);
    }

    /** The letters, the trustees' keys and the first ballot are the earlier release's. */
    private void pollIsFinished() throws IOException {
        PollDesk desk = new PollDesk(town);
        String poll = Files.readString(kept("poll"));
        desk.codes(poll).stream().skip(1).forEach(code -> desk.vote(poll, code, List.of(List.of(1))));
        Head head = desk.finish(poll);
        assertThat(head.phase()).isEqualTo(Phase.COUNTED);
        assertThat(head.turnout()).isEqualTo(EarlierTown.VOTERS);
    }
}
