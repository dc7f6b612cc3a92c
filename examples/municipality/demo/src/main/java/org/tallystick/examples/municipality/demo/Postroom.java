package org.tallystick.examples.municipality.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.letters.LetterOperations.BlockLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.FindDueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterAddressee;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterLanguage;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** HTTP client that simulates the officer's letter screens, and takes the codes from the {@link FakePrintService}. */
public final class Postroom {
    private Postroom() {}

    /** Waits for a letter with a code, and returns the code. */
    public static PrintedCode codeOf(DemoTown town, AccountId letter) {
        String id = letter.hash().toHex();
        return town.printService()
                .await(
                        DemoTown.TOWN,
                        LetterKeys.TEMPLATE,
                        sent -> !sent.codes().isEmpty() && sent.json().contains(id))
                .code();
    }

    /** Waits for at least {@code count} letters with a code, and returns all codes by the id of their letter. */
    public static Map<AccountId, PrintedCode> codes(DemoTown town, int count) {
        return town
                .printService()
                .await(
                        DemoTown.TOWN,
                        LetterKeys.TEMPLATE,
                        count,
                        sent -> !sent.codes().isEmpty())
                .stream()
                .collect(Collectors.toMap(
                        sent -> sent.values(DecisionLetter.class).letter(), PostalLetter::code));
    }

    /** The operation that sends the letters of a household. */
    public static PrepareLetters lettersOf(Hash id, Household household) {
        List<LetterAddressee> parents = Stream.of(Parent.values())
                .limit(household.parents().size())
                .map(parent -> new LetterAddressee(id, parent))
                .toList();
        return new PrepareLetters(parents, LetterLanguage.NL);
    }

    /** Sends the letters of a household. */
    public static List<DecisionLetter> print(DemoTown town, Hash id) {
        return town.carryOut(lettersOf(id, FamiliesDesk.household(town, id))).letters();
    }

    /** Sends all letters that are due. */
    public static List<DecisionLetter> printDue(DemoTown town) {
        List<DecisionLetter> letters = new ArrayList<>();
        Optional<Long> after = Optional.of(0L);
        while (after.isPresent()) {
            DueLetters due = town.officer(0).call(new FindDueLetters(after.get()));
            List<LetterAddressee> parents = due.letters().stream()
                    .map(letter -> new LetterAddressee(letter.household(), letter.parent()))
                    .toList();
            if (!parents.isEmpty()) {
                letters.addAll(town.carryOut(new PrepareLetters(parents, LetterLanguage.NL))
                        .letters());
            }
            after = due.next();
        }
        return letters;
    }

    /** Blocks a parent's phone, and sends a new letter. Returns its code. */
    public static PrintedCode replace(DemoTown town, Hash household, Parent parent) {
        town.officer(0).call(new BlockLetter(household, parent));
        PreparedLetters prepared =
                town.carryOut(new ReplaceLetter(household, parent, LetterLanguage.NL, /* isAtDesk= */ false));
        return codeOf(town, prepared.letters().get(0).letter());
    }
}
