package org.tallystick.examples.municipality.demo;

import java.nio.charset.Charset;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.iban4j.CountryCode;
import org.iban4j.Iban;
import org.tallystick.examples.municipality.Casework.Business;
import org.tallystick.examples.municipality.Casework.Trade;

/** Families and shops that do not exist, the same for the same numbers. */
final class MadeUpPeople {
    static final String HEADINGS = "Klantnummer;Naam;Adres;IBAN;Inkomen;Kind;BSN;Geboortedatum\r\n";
    private static final List<String> FIRST =
            List.of("Noor Daan Zoë Yusuf Fenna Mees Amira Sem Lieke Ilyas Renée Bram Sofia".split(" "));
    private static final List<String> LAST = List.of(
            "de Vries,Bakker,El Idrissi,Öztürk,Visser,van Dijk,Pinas,Mulder,Kowalska,de Groot,Haddad".split(","));
    private static final List<String> STREETS =
            List.of("Lindelaan", "Molenpad", "Vaartweg", "Kerkstraat", "Esdoornhof");
    private static final List<String> SHOPS = List.of(
            "Fietsen van Dam",
            "Zwembad De Plons",
            "Kleding & Co",
            "Theater Het Doek",
            "Speelgoed De Tol",
            "Basisschool De Griffel");
    private static final List<Trade> TRADES =
            List.of(Trade.BICYCLES, Trade.SPORT, Trade.CLOTHES, Trade.CULTURE, Trade.TOYS, Trade.SCHOOL);

    record Kid(String name, String bsn, LocalDate born, int age) {
        String dutchDate() {
            return DateTimeFormatter.ofPattern("dd-MM-uuuu", Locale.ROOT).format(born);
        }
    }

    record Home(String number, String name, String address, String iban, int income, List<Kid> kids) {
        Stream<String> lines() {
            return kids.stream()
                    .map(kid -> String.join(
                                    ";",
                                    number,
                                    name,
                                    address,
                                    iban,
                                    income + "%",
                                    kid.name(),
                                    kid.bsn(),
                                    kid.dutchDate())
                            + "\r\n");
        }

        Stream<String> personalData() {
            return Stream.concat(
                    Stream.of(name, address, iban),
                    kids.stream()
                            .flatMap(kid -> Stream.of(
                                    kid.name(),
                                    kid.bsn(),
                                    kid.dutchDate(),
                                    kid.born().toString())));
        }
    }

    private MadeUpPeople() {}

    static String iban(int number) {
        return new Iban.Builder()
                .countryCode(CountryCode.NL)
                .bankCode("TEST")
                .accountNumber(Long.toString(4_170_000_000L + number))
                .build()
                .toString();
    }

    /** Up to 9,000 families. Their children have no birthday in the next month. */
    static Home family(int number, LocalDate today) {
        SplittableRandom random = new SplittableRandom(number);
        String last = LAST.get(number % LAST.size());
        List<Kid> kids = new ArrayList<>();
        for (int i = 0; i <= (number + 1) % 3; i++) {
            int age = 4 + random.nextInt(14);
            int bsn = IntStream.iterate(999_000_000 + 100 * number + 30 * i, next -> next + 1)
                    .filter(MadeUpPeople::isBsn)
                    .findFirst()
                    .orElseThrow();
            kids.add(new Kid(
                    FIRST.get((2 * number + i) % FIRST.size()) + " " + last,
                    Integer.toString(bsn),
                    today.minusYears(age).minusDays(1L + random.nextInt(300)),
                    age));
        }
        return new Home(
                "K" + (10_000 + number),
                (char) ('A' + number % 19) + ". " + last,
                STREETS.get(number % STREETS.size()) + " " + (1 + number) + ", 9999 KS Kerfstede",
                iban(1_000 + number),
                number % 10 == 9 ? 120 : 100,
                kids);
    }

    private static boolean isBsn(int number) {
        int sum = -(number % 10);
        for (int weight = 2, rest = number / 10; rest > 0; weight++, rest /= 10) {
            sum += weight * (rest % 10);
        }
        return sum % 11 == 0;
    }

    static Business shop(int number) {
        return new Business(
                SHOPS.get(number % SHOPS.size()) + (number < SHOPS.size() ? "" : " " + (1 + number / SHOPS.size())),
                iban(100 + number),
                TRADES.get(number % SHOPS.size()));
    }

    /** As a spreadsheet saves it, with some lines twice and one without a child. */
    static byte[] list(List<Home> homes) {
        String lines = Stream.concat(homes.stream(), homes.stream().limit(3))
                .flatMap(Home::lines)
                .collect(Collectors.joining());
        return (HEADINGS + lines + "K1;Z. Zonderkind;Dijk 1;;100;;;\r\n").getBytes(Charset.forName("windows-1252"));
    }
}
