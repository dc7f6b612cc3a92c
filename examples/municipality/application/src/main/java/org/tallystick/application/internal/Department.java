package org.tallystick.application.internal;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A part of an application that only some staff oversee.
 *
 * @param kinds the names of its dossier kinds
 */
record Department(Set<String> roles, Set<String> kinds, Set<String> operations) {
    /** Returns the union of the departments that a staff member does not belong to. */
    static Department foreignTo(List<Department> all, Predicate<String> hasRole) {
        List<Department> foreign = all.stream()
                .filter(department -> department.roles().stream().noneMatch(hasRole))
                .toList();
        return new Department(
                union(foreign, Department::roles),
                union(foreign, Department::kinds),
                union(foreign, Department::operations));
    }

    private static Set<String> union(List<Department> departments, Function<Department, Set<String>> names) {
        return departments.stream().map(names).flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
    }
}
