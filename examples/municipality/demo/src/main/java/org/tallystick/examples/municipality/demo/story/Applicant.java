package org.tallystick.examples.municipality.demo.story;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.examples.municipality.demo.FakePopulation;
import org.tallystick.model.Bytes;

/** A synthetic person, derived from a number, who requests a certificate and has a document notarized. */
record Applicant(int number) {
    private static final List<String> FIRST =
            List.of("Noor", "Daniël", "Zoë", "Yusuf", "Anne-Marije", "Mohammed Amine", "Sem");
    private static final List<String> LAST =
            List.of("de Vries", "El Idrissi", "Öztürk", "van der Heijden-Kowalska", "Pinas");
    private static final List<String> STREETS = List.of("Lindelaan", "Molenpad", "Burgemeester van Walsumweg");
    private static final List<String> BIRTHPLACES =
            List.of("'s-Hertogenbosch", "Paramaribo", "Al Hoceima", "Groningen");

    /** Early enough that no date in the scenario or a log equals a birthday. */
    private static final LocalDate LAST_BIRTH = LocalDate.of(2019, 12, 31);

    String name() {
        return FIRST.get(number % FIRST.size()) + " " + LAST.get(number % LAST.size());
    }

    /** Spread over 55 years, so that some come of age during the scenario. */
    LocalDate born() {
        return LAST_BIRTH.minusDays(number * 7_919L % 20_000);
    }

    String address() {
        return street() + " " + house() + ", 9999 KS Kerfstede";
    }

    /** Adds this person to a population register, and returns the new BSN. */
    String registerIn(FakePopulation population) {
        return population
                .add(name(), born())
                .bornIn(birthplace())
                .livesAt(street(), house(), "9999 KS")
                .bsn();
    }

    private int house() {
        return 1 + number % 400;
    }

    String birthplace() {
        return BIRTHPLACES.get(number % BIRTHPLACES.size());
    }

    /** Returns a lease containing this person's number. */
    NotarizedFile lease() {
        return NotarizedFile.of("Huurcontract " + number + ".txt", Bytes.utf8(leaseText()));
    }

    /** Returns the lease with the rent altered. */
    NotarizedFile alteredLease() {
        return NotarizedFile.of(lease().name(), Bytes.utf8(leaseText().replace("EUR 750", "EUR 150")));
    }

    private String leaseText() {
        return "Huurcontract " + number + ": " + name() + " huurt " + address() + " voor EUR 750.";
    }

    private String street() {
        return STREETS.get(number % STREETS.size());
    }

    /** Returns the strings that must never appear in plain text. Each has at least eight bytes. */
    Stream<String> personalData() {
        return Stream.of(
                name(),
                born().toString(),
                street(),
                birthplace(),
                "Huurcontract",
                lease().digest().toHex());
    }
}
