package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.iban4j.CountryCode;
import org.iban4j.Iban;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.demo.MadeUpBank;
import org.tallystick.testkit.PublishedVectors;

@PublishedVectors.Required
class SepaFilesTest {
    private static final String IBAN = new Iban.Builder()
            .countryCode(CountryCode.NL)
            .bankCode("TEST")
            .accountNumber("4170000001")
            .build()
            .toString();
    private final SepaFiles files = new SepaFiles("Kerfstede", IBAN);
    private final String order = files.write(
            "id-1",
            Instant.EPOCH,
            LocalDate.EPOCH,
            List.of(
                    new SepaFiles.CreditTransfer("1-A", "Öz & <Zoë> " + "ж".repeat(70), IBAN, 1_205, "]]>"),
                    new SepaFiles.CreditTransfer("1-B", "Pool", IBAN, 2, "Pas")));
    private final String statement = new String(new MadeUpBank().execute(order), StandardCharsets.UTF_8);

    private List<SepaFiles.StatementLine> read(String text) {
        return files.read(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void bothFilesAreValidAgainstThePublishedSchemas() throws Exception {
        assertThat(PublishedVectors.files("iso20022")).hasSize(2);
        for (Path schema : PublishedVectors.files("iso20022")) {
            SchemaFactory.newDefaultInstance()
                    .newSchema(schema.toFile())
                    .newValidator()
                    .validate(new StreamSource(
                            new StringReader(schema.endsWith("pain.001.001.09.xsd") ? order : statement)));
        }
        assertThat(order).contains("<CtrlSum>12.07<", "<Nm>Oz + .Zoe.");
    }

    @Test
    void onlyBookedEurosCountAndACreditIsAReturnOnlyIfItSaysSo() {
        assertThat(read(statement)).startsWith(new SepaFiles.StatementLine("1-A", 1_205, true, false, ""));
        assertThat(read(statement.replace("BOOK", "PDNG"))).isEmpty();
        assertThat(read(statement.replace("EUR", "USD"))).allMatch(line -> line.cents() == -1);
        assertThat(read(statement.replace("DBIT", "CRDT"))).noneMatch(line -> line.debit() || line.returned());
        assertThat(read(statement.replace("DBIT", "CRDT").replace("</Refs>", "</Refs><RtrInf/>")))
                .allMatch(SepaFiles.StatementLine::returned);
    }

    @Test
    void otherFilesAreRefused() {
        assertThatThrownBy(() -> read(statement.replace("4170000001", "4170000002")))
                .hasMessage("OtherAccount");
        for (String text : List.of(
                order, statement.substring(0, 700), "<!DOCTYPE d [<!ENTITY e SYSTEM 'file:pom.xml'>]>" + statement)) {
            assertThatThrownBy(() -> read(text)).hasMessage("BadStatement");
        }
    }
}
