package org.tallystick.examples.municipality.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.tallystick.examples.municipality.TownJson;
import org.tallystick.model.LedgerException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code examples/municipality.sh}. */
@Command(
        name = "municipality.sh",
        mixinStandardHelpOptions = true,
        version = "Tallystick municipality 0.1.0-SNAPSHOT",
        description = "Starts a made-up town with four nodes, and prints an address for each role.")
public final class TownCommand implements Callable<Integer> {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where the town is kept; by default in a new temporary directory.")
    private Path directory;

    @Option(names = "--story", description = "Lives a school year instead. The exit status is 0 if all books agree.")
    private boolean story;

    @Option(names = "--json", paramLabel = "FILE", description = "Where the story's figures go.")
    private Path json;

    @Option(names = "--families", paramLabel = "N", description = "Of the story, 50 to 9,000; by default 2,000.")
    private int families = 2_000;

    @Option(
            names = "--bank",
            paramLabel = "FILE",
            description = "Only prints a made-up bank's statement for a payment file.")
    private Path paymentFile;

    private TownCommand() {}

    /** Exits with 1 after a failure, and with 2 for a wrong command line. */
    public static void main(String[] arguments) {
        System.setProperty("http.maxConnections", "64");
        System.exit(new CommandLine(new TownCommand())
                .setExecutionExceptionHandler((fault, line, parsed) -> {
                    if (!(fault instanceof IOException || fault instanceof LedgerException)) {
                        throw fault;
                    }
                    line.getErr().println(fault instanceof FileSystemException ? fault.toString() : fault.getMessage());
                    return 1;
                })
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (paymentFile != null) {
            String file =
                    Files.isRegularFile(paymentFile) ? Files.readString(paymentFile, StandardCharsets.ISO_8859_1) : "";
            if (!file.contains("</CstmrCdtTrfInitn>")) {
                throw new IOException(paymentFile + " is no payment file; the officer downloads one under Payouts.");
            }
            System.out.writeBytes(new MadeUpBank().execute(file));
            return 0;
        }
        Path home = directory == null ? Files.createTempDirectory("kerfstede") : Files.createDirectories(directory);
        if (families < 50 || families > 9_000 || (story ? Files.exists(home.resolve("seed")) : json != null)) {
            System.err.println("A story needs 50 to 9,000 families and a new directory; --json needs --story.");
            return 2;
        }
        System.setProperty(
                "org.slf4j.simpleLogger.logFile", home.resolve("town.log").toString());
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "info");
        System.out.println("Starting four nodes. Their files and logs are in " + home);
        try (MadeUpTown town = new MadeUpTown(home, story)) {
            return story ? tell(town) : serve(town);
        }
    }

    private int tell(MadeUpTown town) throws IOException {
        Map<String, Object> figures = new SchoolYear(town, System.out::println).live(families);
        String text = TownJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(figures);
        System.out.println(text);
        if (json != null) {
            Files.writeString(json, text + "\n");
        }
        return figures.entrySet().containsAll(SchoolYear.SOUND.entrySet()) ? 0 : 1;
    }

    private static int serve(MadeUpTown town) throws IOException, InterruptedException {
        town.open();
        Map<String, String> addresses = new Townsfolk(town).welcome();
        System.out.println("\nWelcome to Kerfstede. All people and all money are made up.\n");
        addresses.forEach((role, address) -> System.out.printf("  %-8s %s%n", role, address));
        System.out.println("\nTry this: press Pay as the parent, and type the eight digits at the shop.");
        System.out.println("The parent's address is the next unused letter: it works in one browser.");
        System.out.println("Type takeover to lose the municipality's server. Ctrl-C ends the town.");
        BufferedReader typed = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        if (typed.lines().anyMatch(line -> line.strip().equals("takeover"))) {
            town.takeOver();
            System.out.println("The neighbour runs the service now, from the backup, at the same addresses.");
        }
        new CountDownLatch(1).await();
        return 0;
    }
}
