package org.tallystick.testkit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.schema.FieldPath;
import org.tallystick.internal.common.schema.Units;
import org.tallystick.model.ContractId;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** Finds the amounts that would be displayed without a unit. */
record UnitChecker(ContractId contract, SchemaParts parts, Set<String> exempt) {
    List<String> find() {
        List<String> problems = new ArrayList<>();
        Set<String> unitsOfAmounts = new HashSet<>();
        for (RecordType record : parts.records) {
            for (RecordType.Field field : record.fields()) {
                String path = SchemaParts.labelled(record) + "." + field.name();
                if (SchemaParts.content(field.type()) == FieldType.Basic.AMOUNT) {
                    field.unit().ifPresent(unitsOfAmounts::add);
                    if (field.unit().isEmpty() && !exempt.contains(path)) {
                        problems.add(path + " needs a @Unit");
                    }
                }
                field.unit()
                        .flatMap(Units::assetPath)
                        .filter(asset -> !namesAsset(record, asset))
                        .ifPresent(asset -> problems.add("the unit of " + path + " needs an asset id at " + asset));
                field.unit()
                        .flatMap(Units::dependent)
                        .filter(unit -> !fits(unit, record))
                        .ifPresent(unit -> problems.add(
                                "the unit of " + path + " must name each value of an enum at " + unit.path()));
            }
        }
        boolean haveOneUnit = unitsOfAmounts.size() == 1
                && Units.dependent(unitsOfAmounts.iterator().next()).isEmpty()
                && Units.assetPath(unitsOfAmounts.iterator().next()).isEmpty();
        parts.bareAmounts.stream()
                .filter(name -> !haveOneUnit && !exempt.contains(name))
                .forEach(name -> problems.add(name + " has an amount without a unit; put it into a record"));
        return problems;
    }

    /** A symbol is enough next to its decimals, as in {@code Asset}, or in {@code token}, where the sender is the issuer. */
    private boolean namesAsset(RecordType record, String path) {
        boolean isKnownSymbol = path.equals("symbol")
                && (contract.equals(TokenContract.ID)
                        || FieldPath.field(record, "decimals").isPresent());
        return FieldPath.field(record, path)
                .filter(field -> SchemaParts.content(field.type()) == FieldType.Basic.HASH || isKnownSymbol)
                .isPresent();
    }

    private static boolean fits(Units.Dependent unit, RecordType record) {
        Optional<FieldType> type = FieldPath.field(record, unit.path()).map(RecordType.Field::type);
        return type.orElse(null) instanceof FieldType.Choice choice
                && unit.byValue().keySet().equals(Set.copyOf(choice.values()));
    }
}
