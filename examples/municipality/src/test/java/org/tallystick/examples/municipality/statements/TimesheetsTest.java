package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.lines.Timesheet.TimeLine;

class TimesheetsTest {
    private static List<Timesheet> sheets(int workers, int lines) {
        TimeLine line = new TimeLine(0, Optional.of(LocalDate.of(2027, 2, 1)), Timesheet.PARTS);
        List<TimeLine> all = Stream.generate(() -> line).limit(lines).toList();
        return Stream.generate(() -> new Timesheet(Secrets.random(), "Anna de Vries", "", all))
                .limit(workers)
                .toList();
    }

    @Test
    void packsAsManySheetsAsADossierAndACallHold() {
        assertThat(Timesheets.packed(sheets(6, 66))).hasSize(1);
        assertThat(Timesheets.packed(sheets(3, Timesheet.MAX_LINES))).hasSize(3);
        assertThat(Timesheets.packed(sheets(51, 1)))
                .extracting(dossier -> dossier.sheets().size())
                .containsExactly(50, 1);
    }

    @Test
    void equalLinesHaveOtherCommitmentsAndShowNothingInALog() {
        List<Timesheet> twins = sheets(2, 1);
        assertThat(new Timesheets(twins).commitments()).doesNotHaveDuplicates();
        assertThat(new Timesheets(twins).toString()).doesNotContain("Anna");
    }
}
