package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.IssueLetter;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * The code of a parent's letter, with which its reader signs in, and the letter's key for each right. Nothing is stored.
 * Safe for use by several threads.
 */
public final class LetterKeys {
    /** The first character of a letter's code. */
    public static final char KIND = 'A';

    private final Function<String, Hash> secrets;

    /** Takes the service's secret for each use. */
    public LetterKeys(Function<String, Hash> secrets) {
        this.secrets = secrets;
    }

    /** The key with which the reader of a letter signs in; in the pages {@code keyOfCode(code)}. */
    public static PrivateKey signInKey(PrintedCode code) {
        return code.key("");
    }

    /** The key that activates one right. It does not follow from the code, so a code that an officer has kept opens no later right. */
    public PrivateKey keyFor(Guardian guardian, AccountId right) {
        return PrivateKey.fromSeed(secrets.apply("letter key " + guardian.salt().toHex() + " "
                        + right.hash().toHex())
                .toArray());
    }

    /** A parent with a new letter. */
    public Guardian guardian(String name, Optional<Address> address) {
        Hash salt = Secrets.random();
        return new Guardian(
                name, address, salt, AccountCodec.idOf(signInKey(codeOf(salt)).publicKey()));
    }

    /** The code that a parent's letter shows. */
    public PrintedCode code(Guardian guardian) {
        return codeOf(guardian.salt());
    }

    private PrintedCode codeOf(Hash salt) {
        return PrintedCode.of(KIND, secrets.apply("letter " + salt.toHex()));
    }

    /** The account that the ledger knows as a parent's letter for one right. */
    public AccountId accountFor(Guardian guardian, AccountId right) {
        return AccountCodec.idOf(keyFor(guardian, right).publicKey());
    }

    /** The one or two calls that grant a member a right, with the letters of those who may open it. */
    public List<Call<?>> issue(Household household, Member member, Scheme scheme, Quantity amount) {
        AccountId right = member.rightIn(scheme);
        List<Parent> parents = household.parentsOf(member);
        List<AccountId> letters = parents.stream()
                .map(parent -> accountFor(household.guardian(parent).orElseThrow(), right))
                .toList();
        return parents.contains(Parent.FIRST)
                ? List.of(new Issue(scheme, right, amount, letters))
                : List.of(
                        new Issue(scheme, right, amount, List.of()),
                        new IssueLetter(right, Parent.SECOND, letters.get(0)));
    }
}
