package org.tallystick.examples.municipality.families;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import org.tallystick.examples.municipality.demo.FamiliesDesk;

/** Reads lists for tests, with the suggested columns. */
final class SampleLists {
    static final LocalDate TODAY = LocalDate.of(2027, 9, 1);
    static final String HEAD = "Cliëntnummer;Naam;Adres;IBAN;Inkomen %;Kind;BSN;Geboortedatum;Aantal kinderen\r\n";
    static final String ZOE = "007;Ö. Bakker;\"Dijk 1, 9999 AB Kerfstede\";;105%;Zoë;999990019;14-3-2019;1\r\n";
    static final String TWIN = ZOE.replace("Zoë", "Yara").replace("999990019", "999990020");

    private SampleLists() {}

    static FamilyList read(byte[] file) {
        try {
            return ListColumns.read(FamiliesDesk.uploadOf(file), TODAY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static FamilyList read(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }
}
