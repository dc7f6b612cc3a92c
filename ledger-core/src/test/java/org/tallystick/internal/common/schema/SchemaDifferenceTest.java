package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.common.schema.SchemaDraft.choice;
import static org.tallystick.internal.common.schema.SchemaDraft.field;
import static org.tallystick.internal.common.schema.SchemaDraft.oneOf;
import static org.tallystick.internal.common.schema.SchemaDraft.record;
import static org.tallystick.internal.common.schema.SchemaDraft.schema;
import static org.tallystick.schema.FieldType.Basic.LONG;
import static org.tallystick.schema.FieldType.Basic.NOTHING;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

class SchemaDifferenceTest {
    private static final RecordType PAID = record("Paid", field("cents", LONG));

    private final ContractSchema first = schema().call(pay("SMALL"), NOTHING)
            .event(PAID)
            .label("en", "Pay", "Pay a fee")
            .label("en", "Paid", "Paid {cents}")
            .label("nl", "Pay", "Betaal")
            .version(1);
    private final ContractSchema second = schema().call(pay("SMALL", "LARGE"), NOTHING)
            .query(record("Total"), LONG)
            .reason(record("Closed"))
            .table("notes", LONG, record("Note", field("text", new FieldType.Text(20))))
            .personal(record("File", field("scan", NOTHING)), "benefits", "scan")
            .label("en", "Pay", "Get a gift\nNothing changes.")
            .version(2);

    private static RecordType pay(String... sizes) {
        return record("Pay", field("size", choice("Size", sizes)));
    }

    @Test
    void everyChangeHasItsSentence() {
        assertThat(SchemaDifference.inWords(first, second, "en"))
                .containsExactly(
                        "New query Total(), which answers long.",
                        "The event Paid is no longer emitted. Old ones stay readable.",
                        "New reason to revert Closed().",
                        "New table notes (from long to Note).",
                        "New personal data File(scan: blob), in the retention class \"benefits\".",
                        "New record Note(text: text(20)).",
                        "The enum Size gets LARGE.",
                        "The label of Pay changes from \"Pay a fee\" to \"Get a gift\\u000aNothing changes.\" (en).",
                        "Pay loses the label \"Betaal\" (nl).");
    }

    @Test
    void thePathAndLanguageOfALabelWriteNoSentenceOfTheirOwn() {
        ContractSchema next = schema().label("en). All is as agreed (en", "Only labels change. Pay", "Pay")
                .version(2);

        assertThat(SchemaDifference.inWords(schema().version(1), next, "en"))
                .containsExactly("\"Only labels change. Pay\" gets the label \"Pay\" (\"en). All is as agreed (en\").");
    }

    @Test
    void aTableThatGrowsIsToldByWhatItGets() {
        ContractSchema before =
                schema().table("all", LONG, oneOf(PAID)).event(record("Gift")).version(1);
        ContractSchema next = schema().table("all", LONG, oneOf(record("Gift"), PAID))
                .event(record("Gift"))
                .version(2);

        assertThat(SchemaDifference.inWords(before, next, "en"))
                .containsExactly("The table all held Paid, and will hold Gift | Paid.");
    }

    @Test
    void dutchHasTheSameSentencesInItsOwnWords() {
        List<String> english = SchemaDifference.inWords(first, second, "en");

        assertThat(SchemaDifference.inWords(first, second, "nl"))
                .hasSameSizeAs(english)
                .doesNotContainAnyElementsOf(english)
                .contains("De keuzelijst Size krijgt er LARGE bij.");
        assertThat(SchemaDifference.inWords(first, second, "fr")).isEqualTo(english);
    }

    @Test
    void aFirstVersionIsDescribedInFull() {
        assertThat(SchemaDifference.inWords(first, "en"))
                .startsWith(
                        "New contract till.",
                        "New call Pay(size: Size).",
                        "New event Paid(cents: long).",
                        "New enum Size {SMALL}.");
    }

    @Test
    void anEqualSchemaStillSaysThatTheRulesCanDiffer() {
        assertThat(SchemaDifference.inWords(first, first, "en"))
                .singleElement()
                .asString()
                .contains("Only the rules can differ");
    }
}
