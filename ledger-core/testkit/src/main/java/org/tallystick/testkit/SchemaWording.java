package org.tallystick.testkit;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.tallystick.contract.RecordContract;
import org.tallystick.schema.ContractSchema;
import org.tallystick.support.Experimental;

/**
 * Checks that a contract is fully localised: {@code SchemaWording.check(new Voucher(), "en", "nl")}.
 *
 * <ul>
 *   <li>Every call, event, reason and statement has a sentence, and every query a label.
 *   <li>Every call, event, table, field, value of an enum, record of a sealed interface, personal record and unit has a
 *       label. In English its name counts as one.
 *   <li>Every placeholder names a field, and every label something that the contract has.
 *   <li>Every amount has a unit. An amount that is not a field, such as a result, takes the unit that all fields share.
 * </ul>
 */
@Experimental
public final class SchemaWording {
    private SchemaWording() {}

    /**
     * Checks a contract.
     *
     * @param languages two letters each
     * @throws AssertionError with one line per problem
     */
    public static void check(RecordContract contract, String... languages) {
        check(contract, Set.of(), languages);
    }

    /**
     * Checks a contract that has amounts in user-defined units, such as token amounts.
     *
     * @param withoutUnit those amounts, each as {@code Record.field}, or as the name of a table, call or query
     */
    public static void check(RecordContract contract, Set<String> withoutUnit, String... languages) {
        ContractSchema schema = contract.codec().schema();
        SchemaParts parts = new SchemaParts(schema);
        SortedSet<String> faults = new TreeSet<>(new UnitChecker(schema.contract(), parts, withoutUnit).find());
        for (String language : List.of(languages)) {
            faults.addAll(new LabelChecker(schema, parts, language).find());
        }
        if (!faults.isEmpty()) {
            throw new AssertionError(
                    "incomplete labels or units in " + contract.id() + ":\n" + String.join("\n", faults));
        }
    }
}
