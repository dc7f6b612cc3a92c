package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DepartmentTest {
    private static final Department WELFARE =
            new Department(Set.of("officer", "auditor"), Set.of("Family"), Set.of("Grant"));
    private static final Department FINANCE = new Department(Set.of("holder"), Set.of("Terms"), Set.of("Sign"));
    private static final List<Department> BOTH = List.of(WELFARE, FINANCE);

    @Test
    void oneRoleOfADepartmentOpensIt() {
        assertThat(Department.foreignTo(BOTH, "auditor"::equals)).isEqualTo(FINANCE);
        assertThat(Department.foreignTo(BOTH, "holder"::equals)).isEqualTo(WELFARE);
        assertThat(Department.foreignTo(BOTH, role -> true).kinds()).isEmpty();
        assertThat(Department.foreignTo(BOTH, role -> false).kinds()).containsOnly("Family", "Terms");
    }

    @Test
    void aListLeavesOutWhatIsHidden() {
        WhereClause where = new WhereClause().noneOf("kind", Set.of()).noneOf("role", WELFARE.roles());
        assertThat(where.sql()).isEqualTo(" where role not in (?, ?) ");
        assertThat(where.arguments()).containsOnly("officer", "auditor");
    }
}
