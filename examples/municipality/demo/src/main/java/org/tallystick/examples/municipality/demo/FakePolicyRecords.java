package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.tallystick.examples.municipality.care.Mother;

/** Simulates the insurer's policy administration, by writing the export that its node reads. Thread-safe. */
public record FakePolicyRecords(DemoTown town) {
    /** The export's name, in the demo's directory. */
    public static final String FILE = "policies.csv";

    /** Returns the export's line for a mother's policy and address. */
    public static String lineOf(Mother mother) {
        return String.join(
                        ";",
                        mother.insured(),
                        mother.address().postcode(),
                        mother.address().number()) + "\n";
    }

    /** Adds a mother's address to her policy. */
    public void insure(Mother mother) {
        try {
            Files.writeString(
                    town.directory().resolve(FILE),
                    lineOf(mother),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + FILE, e);
        }
    }
}
