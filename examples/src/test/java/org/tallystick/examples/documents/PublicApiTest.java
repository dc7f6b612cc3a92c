package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;

/** Keeps the API that {@code compatibility.md} promises small enough to learn, and to keep. */
@Tag("architecture")
class PublicApiTest {
    private static final int MAX_PROMISED_TYPES = 225;
    private static final int MAX_KIT_TYPES = 45;
    private static final int MAX_EVIDENCE_TYPES = 24;
    private static final int MAX_POLL_TYPES = 16;
    private static final int MAX_GROWTH_TYPES = 15;
    private static final int MAX_LEDGER_METHODS = 26;

    private static final Path ROOT =
            Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent();
    private static final Path TEST_KIT = ROOT.resolve("ledger-core/testkit");
    private static final List<Path> KIT = Stream.of("ledger-core/contracts", "p2p/application", "ledger-core/signers")
            .map(ROOT::resolve)
            .toList();
    /** The packages for certificates, the notary and anchors, in any module. */
    private static final List<String> EVIDENCE = List.of("anchor", "anchors", "certificate", "certificates", "notary");

    /** The packages for secret ballots and their group operations, in any module. */
    private static final List<String> POLLS = List.of("ballot", "group", "poll");

    /** The types for multi-tenancy, cross-ledger events and staking, which share packages with the core API. */
    private static final List<String> GROWTH = List.of(
            "BridgeContract",
            "Economy",
            "EventRelay",
            "Fee",
            "FeesContract",
            "HttpPort",
            "LedgerHost",
            "LedgerTemplate",
            "NodeHost",
            "PeerPort",
            "Proven",
            "RocksDbMemory",
            "StakingContract",
            "StakingRecords",
            "StakingTerms");

    private static final Path PROMISE = ROOT.resolve("ledger-core/docs/reference/compatibility.md");
    private static final List<String> PROMISED_OF_TEST_KIT = List.of("ContractTestHarness", "ReleasedSchemas");

    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Pattern PUBLIC_TOP_LEVEL_TYPE = Pattern.compile("(?m)^public ");

    @Test
    void fewTypesArePromised() throws IOException {
        List<String> promised = new ArrayList<>(PROMISED_OF_TEST_KIT);
        for (Path library : libraries()) {
            if (!KIT.contains(library)) {
                promised.addAll(promisedTypesOf(library));
            }
        }

        promised.removeAll(GROWTH);

        assertThat(GROWTH)
                .as("public top-level types of hosts, bridges and stake")
                .hasSizeLessThanOrEqualTo(MAX_GROWTH_TYPES);
        assertThat(promised).as("a type of the core and one of a nested module").contains("Ledger", "SqlProjection");
        assertThat(promised)
                .as("public top-level types; make a new one package-private, or move it to an internal package")
                .hasSizeLessThanOrEqualTo(MAX_PROMISED_TYPES);
    }

    @Test
    void theLibrariesForApplicationsPromiseFewTypes() throws IOException {
        List<String> promised = new ArrayList<>();
        for (Path library : libraries()) {
            if (KIT.contains(library)) {
                promised.addAll(promisedTypesOf(library));
            }
        }

        assertThat(promised)
                .as(
                        "public top-level types of contracts, application and signers; nest records, or use an internal package")
                .contains("Entitlement")
                .hasSizeLessThanOrEqualTo(MAX_KIT_TYPES);
    }

    @Test
    void certificatesNotaryAndAnchorsPromiseFewTypes() throws IOException {
        assertThat(promisedTypesIn(EVIDENCE))
                .as(
                        "public top-level types of certificates, notary and anchors; nest records, or use an internal package")
                .hasSizeLessThanOrEqualTo(MAX_EVIDENCE_TYPES);
    }

    @Test
    void secretBallotsPromiseFewTypes() throws IOException {
        assertThat(promisedTypesIn(POLLS))
                .as("public top-level types of secret ballots; nest records, or use an internal package")
                .hasSizeLessThanOrEqualTo(MAX_POLL_TYPES);
    }

    @Test
    void theDocumentNamesWhatOfTheTestKitIsPromised() throws IOException {
        assertThat(promisedTypesOf(TEST_KIT)).containsAll(PROMISED_OF_TEST_KIT);
        assertThat(Files.readString(PROMISE)).contains(PROMISED_OF_TEST_KIT);
    }

    @Test
    void ledgerHasFewMethods() {
        assertThat(Ledger.class.getMethods())
                .as("with overloads and inherited ones; add to chain(), state(), governance() or operations() instead")
                .hasSizeLessThanOrEqualTo(MAX_LEDGER_METHODS);
    }

    /** The modules of the build, except the test kit and the programs that are not published. */
    private static List<Path> libraries() throws IOException {
        return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)))
                .filter(module -> !module.startsWith(ROOT.resolve("examples")))
                .filter(module -> !module.startsWith(ROOT.resolve("benchmarks")))
                .filter(module -> !module.equals(TEST_KIT))
                .filter(module -> Files.isDirectory(sourcesOf(module)))
                .distinct()
                .toList();
    }

    private static List<String> promisedTypesOf(Path module) throws IOException {
        return promisedTypesOf(module, source -> !isIn(EVIDENCE, source) && !isIn(POLLS, source));
    }

    private static List<String> promisedTypesIn(List<String> packages) throws IOException {
        List<String> promised = new ArrayList<>();
        for (Path library : libraries()) {
            promised.addAll(promisedTypesOf(library, source -> isIn(packages, source)));
        }
        return promised;
    }

    /** Reads the sources, since other modules may be writing to their build directories meanwhile. */
    private static List<String> promisedTypesOf(Path module, Predicate<Path> counted) throws IOException {
        Path sources = sourcesOf(module);
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (isInPromisedPackage(sources.relativize(file))
                        && counted.test(sources.relativize(file))
                        && PUBLIC_TOP_LEVEL_TYPE.matcher(Files.readString(file)).find()) {
                    names.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        return names;
    }

    private static boolean isIn(List<String> packages, Path source) {
        for (Path folder : source) {
            if (packages.contains(folder.toString())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInPromisedPackage(Path source) {
        for (Path folder : source) {
            if (folder.toString().equals("internal")) {
                return false;
            }
        }
        return !source.startsWith("org/tallystick/node/cli");
    }

    private static Path sourcesOf(Path module) {
        return module.resolve("src/main/java");
    }
}
