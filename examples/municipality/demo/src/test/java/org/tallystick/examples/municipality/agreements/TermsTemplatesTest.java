package org.tallystick.examples.municipality.agreements;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.TermsTemplates.ListTemplates;
import org.tallystick.examples.municipality.agreements.TermsTemplates.SaveTemplate;
import org.tallystick.examples.municipality.agreements.TermsTemplates.TermsTemplate;

class TermsTemplatesTest {
    private final HarnessOrganisation delft = new HarnessRegion().organisation("delft");

    private static SaveTemplate saving(String name, String title) {
        return new SaveTemplate(new TermsTemplate(name, Map.of("title", title)));
    }

    @Test
    void aTemplateIsReplacedAndRemovedByItsName() {
        delft.call(delft.budgetHolder(0), saving("Advice", "Old"));
        delft.call(delft.budgetHolder(1), saving("advice", "New"));
        assertThat(delft.call(delft.teamLead(), new ListTemplates()))
                .containsExactly(saving("advice", "New").template());

        SaveTemplate removal = new SaveTemplate(new TermsTemplate("Advice", Map.of()));
        delft.rejects("NotAllowed", delft.teamLead(), removal);
        delft.call(delft.budgetHolder(0), removal);
        assertThat(delft.call(delft.teamLead(), new ListTemplates())).isEmpty();
        delft.rejects("NotFound", delft.budgetHolder(0), removal);
    }

    @Test
    void namesAndNumberAreBounded() {
        delft.rejects("WordsNeeded", delft.budgetHolder(0), saving("", "Title"));
        for (int i = 0; i < TermsTemplates.MAX_TEMPLATES; i++) {
            delft.call(delft.budgetHolder(0), saving("Template " + i, "Title"));
        }
        delft.rejects("TooManyTemplates", delft.budgetHolder(0), saving("One more", "Title"));
        delft.call(delft.budgetHolder(0), saving("Template 0", "Changed"));
    }
}
