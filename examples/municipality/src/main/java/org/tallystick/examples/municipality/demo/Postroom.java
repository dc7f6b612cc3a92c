package org.tallystick.examples.municipality.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.letters.LetterOperations.BlockLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.CountDueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenNotices;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareDueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedRuns;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.model.Hash;

/** Does over HTTP what the officer's screens for letters do. The first officer prints, and the second approves and sends notices. */
public final class Postroom {
    private Postroom() {}

    /** Prints the letters of some households. */
    public static List<DecisionLetter> print(MadeUpTown town, Hash... households) {
        return open(town, town.carryOut(new PrepareLetters(List.of(households))));
    }

    /** Prints all letters that are due. */
    public static List<DecisionLetter> printDue(MadeUpTown town) {
        List<DecisionLetter> letters = new ArrayList<>();
        Optional<Long> after = Optional.of(0L);
        while (after.isPresent()) {
            DueLetters due = town.officer(0).call(new CountDueLetters(after.get()));
            if (due.count() > 0) {
                letters.addAll(open(town, town.carryOut(new PrepareDueLetters(after.get()))));
            }
            after = due.next();
        }
        return letters;
    }

    /** Blocks a parent's phone, and prints a new letter. Returns its code. */
    public static PrintedCode replace(MadeUpTown town, Hash household, Parent parent) {
        town.officer(0).call(new BlockLetter(household, parent));
        return codeOf(
                open(town, town.carryOut(new ReplaceLetter(household, parent))).get(0));
    }

    /** The code of a letter that has one. */
    public static PrintedCode codeOf(DecisionLetter letter) {
        return letter.code().flatMap(PrintedCode::parse).orElseThrow();
    }

    private static List<DecisionLetter> open(MadeUpTown town, PreparedRuns prepared) {
        List<DecisionLetter> letters = new ArrayList<>();
        for (Hash run : prepared.runs()) {
            letters.addAll(town.officer(0).call(new OpenLetters(run)));
            town.officer(1).call(new OpenNotices(run));
        }
        return letters;
    }
}
