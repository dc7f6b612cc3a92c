package org.tallystick.examples.municipality.families;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Application;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.BankAccount;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.Hash;

/** What this package adds to the application. */
public final class FamiliesPart {
    /** Prepares a household with one parent, one child, and the child's right in some schemes. */
    public record AddSampleHousehold(Hash id, List<Scheme> schemes) implements Operation.Write<SampleHousehold> {}

    /** The household, the code of its letter, and its order. */
    public record SampleHousehold(Household household, String letter, Draft order) {}

    private FamiliesPart() {}

    /** Registers its kinds of dossier and order at both nodes, and the operations that belong to this one. */
    public static void install(Town town, Application.Definition application) {
        OrderKind kind = Town.orderKind("sample-household");
        application.order(kind);
        application.write(AddSampleHousehold.class, Town.OFFICERS, (wish, request) -> {
            String number = wish.id().shortHex();
            Member child = Member.of(number, "Sam Jansen", town.today().minusYears(8), Optional.empty());
            for (Scheme scheme : wish.schemes()) {
                child = child.in(scheme);
            }
            Guardian parent = town.letters().guardian("J. Jansen", Optional.empty());
            Household household = new Household(
                    number,
                    new Address("Dorpsstraat", "1", "9999 AB", "Kerfstede"),
                    Optional.of(BankAccount.of("J. Jansen", "NL91ABNA0417164300")),
                    100,
                    List.of(parent),
                    List.of(child));
            Step step = town.dossiers().adoption(request.draft(Edit.create(wish.id(), household)));
            for (Scheme scheme : wish.schemes()) {
                Quantity amount = town.schemes().get(scheme).offer().amount();
                step = step.and(new Step(town.letters().issue(household, child, scheme, amount)));
            }
            return new SampleHousehold(household, town.letters().code(parent).text(), request.prepare(kind, step));
        });
    }
}
