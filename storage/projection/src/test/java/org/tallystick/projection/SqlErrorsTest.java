package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlErrorsTest {
    private static SQLException fault(String state) {
        return new SQLException("a driver's text that quotes a secret", state);
    }

    @ParameterizedTest
    @CsvSource({
        "08006, no connection",
        "57P01, no connection",
        "53100, 'disk, memory or connections used up'",
        "28P01, access denied",
        "42501, access denied: the user needs a schema",
        "HYT00, a transaction of the host holds a lock",
        "25006, the database is read-only",
        "42P05, a pooler mixes up prepared statements",
        "23505, a statement failed"
    })
    void healthGetsTheMeaningAndTheStateButNotTheDriversText(String state, String meaning) {
        assertThat(SqlErrors.describe(fault(state)))
                .startsWith(meaning)
                .contains(state)
                .doesNotContain("secret");
    }

    @Test
    void onlyTheProjectionsOwnMessagesAreShown() {
        assertThat(SqlErrors.describe(new SQLException("use another prefix", SqlSession.MISMATCH)))
                .isEqualTo("use another prefix");
        assertThat(SqlErrors.describe(new IllegalStateException("secret")))
                .isEqualTo("IllegalStateException; see the log");
        assertThat(SqlErrors.describe(new IllegalStateException("secret", fault("08006"))))
                .startsWith("no connection");
    }

    @ParameterizedTest
    @CsvSource({"23514, true", "22003, true", "P0001, true", "90044, true", "08006, false", "90098, false", ", false"})
    void constraintsValuesAndTriggersConcernOneRowAndAFaultWithoutAStateDoesNot(String state, boolean ofOneRow) {
        assertThat(SqlErrors.mayBeRowError(fault(state))).isEqualTo(ofOneRow);
    }

    @ParameterizedTest
    @CsvSource({"42P01, true", "42703, true", "42S02, true", "42501, false", ", false"})
    void aMissingTableOrColumnIsRecognisedInBothDatabases(String state, boolean missing) {
        assertThat(SqlErrors.isMissingObject(fault(state))).isEqualTo(missing);
    }

    @Test
    void aFailureOfTheFilesOfH2PointsToTheDisk() {
        Throwable cause = new IllegalStateException(new IOException("No space left on device"));

        assertThat(SqlErrors.describe(new SQLException("general", "HY000", cause)))
                .contains("full disk");
        assertThat(SqlErrors.describe(new SQLException("general", "HY000"))).doesNotContain("disk");
    }
}
