package org.tallystick.examples.municipality.demo;

import java.util.List;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.families.FamiliesPart.AddSampleHousehold;
import org.tallystick.examples.municipality.families.FamiliesPart.SampleHousehold;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Makes up households for tests, and activates their phones. */
public final class Residents {
    /** A household with one parent and one child, and the code of the parent's letter. */
    public record Resident(Hash id, Household household, PrintedCode letter) {
        /** The child's right in a scheme. */
        public AccountId right(Scheme scheme) {
            return household.members().get(0).rightIn(scheme);
        }
    }

    private Residents() {}

    /** Two officers add a household, whose child gets the amount of each scheme's offer. */
    public static Resident household(MadeUpTown town, Scheme... schemes) {
        Hash id = Secrets.random();
        SampleHousehold added = town.carryOut(new AddSampleHousehold(id, List.of(schemes)));
        return new Resident(
                id, added.household(), PrintedCode.parse(added.letter()).orElseThrow());
    }

    /** Activates the parent's phone unless that is done, and returns its key for the child's right in a scheme. */
    public static PrivateKey activate(MadeUpTown town, Resident resident, Scheme scheme) {
        return Phone.activate(town, resident.letter()).keyOf(resident.right(scheme));
    }
}
