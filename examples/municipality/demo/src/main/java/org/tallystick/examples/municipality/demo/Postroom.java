package org.tallystick.examples.municipality.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.letters.LetterOperations.BlockLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.FindDueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterWish;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenNotices;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** HTTP client that simulates the officer's letter screens. The first officer prints; the second approves and sends notices. */
public final class Postroom {
    private Postroom() {}

    /** Returns a letter's code. It is derived from a demo key, so that startup is repeatable. */
    public static PrintedCode codeOf(DemoTown town, AccountId letter) {
        return PrintedCode.of(
                LetterKeys.KIND,
                Sha256.hash(town.key("letters").sign(letter.hash().toArray())));
    }

    /** Returns the request to print a parent's letter with that code. */
    public static LetterWish printRequest(DemoTown town, DueLetter due) {
        return new LetterWish(due.household(), due.parent(), LetterKeys.accountOf(codeOf(town, due.letter())));
    }

    /** The operation that prints the letters of a household. */
    public static PrepareLetters lettersOf(DemoTown town, Hash id, Household household) {
        return new PrepareLetters(Stream.of(Parent.values())
                .flatMap(parent ->
                        household
                                .guardian(parent)
                                .map(guardian -> new DueLetter(id, parent, guardian.letter()))
                                .stream())
                .map(due -> printRequest(town, due))
                .toList());
    }

    /** Prints the letters of a household. */
    public static List<DecisionLetter> print(DemoTown town, Hash id) {
        return send(town, lettersOf(town, id, FamiliesDesk.household(town, id)));
    }

    /** Prints all letters that are due. */
    public static List<DecisionLetter> printDue(DemoTown town) {
        List<DecisionLetter> letters = new ArrayList<>();
        Optional<Long> after = Optional.of(0L);
        while (after.isPresent()) {
            DueLetters due = town.officer(0).call(new FindDueLetters(after.get()));
            if (!due.letters().isEmpty()) {
                letters.addAll(send(
                        town,
                        new PrepareLetters(due.letters().stream()
                                .map(one -> printRequest(town, one))
                                .toList())));
            }
            after = due.next();
        }
        return letters;
    }

    /** Blocks a parent's phone, and prints a new letter. Returns its code. */
    public static PrintedCode replace(DemoTown town, Hash household, Parent parent) {
        town.officer(0).call(new BlockLetter(household, parent));
        PrintedCode code = PrintedCode.random(LetterKeys.KIND);
        send(town, new ReplaceLetter(household, parent, LetterKeys.accountOf(code)));
        return code;
    }

    private static List<DecisionLetter> send(DemoTown town, Operation.Write<PreparedLetters> operation) {
        PreparedLetters prepared = town.carryOut(operation);
        prepared.runs().forEach(run -> town.officer(1).call(new OpenNotices(run)));
        return prepared.letters();
    }
}
