package org.tallystick.examples.municipality.demo;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.LetterKeys;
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

    /** Activates the child's right in a scheme, and returns the phone's key for it. A governor relays that. */
    public static PrivateKey activate(MadeUpTown town, Resident resident, Scheme scheme) {
        AccountId right = resident.right(scheme);
        PrivateKey phone = town.key("phone " + right);
        PrivateKey letter = LetterKeys.keyFor(resident.letter(), right);
        Instant end = town.now().plus(Duration.ofMinutes(5));
        Signed<Possession> possession = sign(town, new Possession(right, Medium.PHONE, -1, end), phone);
        Relay relay = new Relay(sign(town, new Instruction(new Activate(possession), 1, end), letter));
        town.ledger()
                .account(town.governorKey(MadeUpTown.FOUNDATION))
                .call(relay)
                .join()
                .resultOrThrow();
        town.catchUp();
        return phone;
    }

    private static <S extends Statement> Signed<S> sign(MadeUpTown town, S statement, PrivateKey key) {
        Ledger ledger = town.ledger();
        return ledger.state()
                .codec(Relay.class)
                .sign(ledger.chainId(), statement, AccountCodec.idOf(key.publicKey()), key);
    }
}
