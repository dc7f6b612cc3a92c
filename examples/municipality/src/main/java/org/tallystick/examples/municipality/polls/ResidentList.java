package org.tallystick.examples.municipality.polls;

import static org.tallystick.application.Operation.require;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.examples.municipality.ListFile;
import org.tallystick.examples.municipality.ListFile.ListLayout;
import org.tallystick.examples.municipality.ListFile.MappedLines;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.polls.PollOperations.District;
import org.tallystick.examples.municipality.polls.PollOperations.InspectResidents;
import org.tallystick.examples.municipality.polls.PollOperations.LeftOut;
import org.tallystick.examples.municipality.polls.PollOperations.LineFlaw;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;
import org.tallystick.examples.municipality.polls.PollOperations.ResidentCount;
import org.tallystick.examples.municipality.polls.PollOperations.ResidentFile;
import org.tallystick.officefiles.lists.ColumnMapping;
import org.tallystick.officefiles.lists.ColumnMapping.ListField;
import org.tallystick.officefiles.lists.ListSheet.Line;

/** An uploaded resident list, split into rows that are eligible for a letter and rows that are not. */
final class ResidentList {
    static final int MAX_DISTRICTS = 500;

    private static final String NAME = "name";
    private static final String ADDRESS = "address";
    private static final String DISTRICT = "district";
    private static final List<ListField> FIELDS = List.of(
            ListField.name(),
            ListField.address(),
            ListField.of(DISTRICT, "wijk", "wijknaam", "district", "stadsdeel", "buurt", "buurtnaam", "neighbourhood")
                    .optional());

    /** Maximum rows that {@code ListSheet} reads. */
    private static final int MAX_LINES = 200_000;

    private static final int MAX_TEXT = 150;
    private static final int SHOWN_LINES = 10;

    private record Resident(String name, String address, String district) {}

    private final List<Resident> residents = new ArrayList<>();
    private final Map<LineFlaw, List<Integer>> leftOut = new TreeMap<>();

    private ResidentList(MappedLines list) {
        Set<String[]> seen = new TreeSet<>(Arrays::compare); // a crafted file could make all hash codes collide
        ColumnMapping columns = list.mapping();
        for (Line line : list.lines()) {
            Resident resident = new Resident(
                    TypedText.clean(columns.value(line, NAME)),
                    TypedText.clean(columns.value(line, ADDRESS)),
                    TypedText.clean(columns.value(line, DISTRICT)));
            flawOf(line, resident, seen)
                    .ifPresentOrElse(
                            flaw -> leftOut.computeIfAbsent(flaw, first -> new ArrayList<>())
                                    .add(line.number()),
                            () -> residents.add(resident));
        }
    }

    static ListLayout inspect(InspectResidents asked) throws IOException {
        return ListFile.read(asked.file(), FIELDS).layout(asked.sheet());
    }

    static ResidentList read(ResidentFile upload) throws IOException {
        return new ResidentList(
                ListFile.read(upload.file(), FIELDS).lines(upload.sheet(), upload.mapping(), MAX_LINES));
    }

    /** Father and son can share a name and address, so a row is a duplicate only if every cell matches. */
    private static Optional<LineFlaw> flawOf(Line line, Resident resident, Set<String[]> seen) {
        if (line.hidden()) {
            return Optional.of(LineFlaw.HIDDEN);
        } else if (resident.name().isEmpty() || resident.address().isEmpty()) {
            return Optional.of(LineFlaw.INCOMPLETE);
        } else if (Stream.of(resident.name(), resident.address(), resident.district())
                .anyMatch(text -> text.length() > MAX_TEXT)) {
            return Optional.of(LineFlaw.TOO_LONG);
        }
        return seen.add(line.cells().toArray(String[]::new)) ? Optional.empty() : Optional.of(LineFlaw.REPEATED);
    }

    ResidentCount count() {
        Map<String, Integer> districts = new TreeMap<>();
        residents.forEach(resident -> districts.merge(resident.district(), 1, Integer::sum));
        require(districts.size() <= MAX_DISTRICTS, "TooManyDistricts", "max", MAX_DISTRICTS);
        return new ResidentCount(
                districts.entrySet().stream()
                        .map(district -> new District(district.getKey(), district.getValue()))
                        .toList(),
                leftOut.entrySet().stream()
                        .map(lines -> summaryOf(lines.getKey(), lines.getValue()))
                        .toList());
    }

    private static LeftOut summaryOf(LineFlaw flaw, List<Integer> lines) {
        return new LeftOut(flaw, lines.size(), lines.stream().limit(SHOWN_LINES).toList());
    }

    /** Returns the residents of the given districts, numbered in list order. */
    List<ListedVoter> votersOf(Set<String> districts) {
        List<ListedVoter> voters = new ArrayList<>();
        Set<String> found = new HashSet<>();
        for (Resident resident : residents) {
            if (districts.contains(resident.district())) {
                voters.add(new ListedVoter(voters.size() + 1, resident.name(), resident.address()));
                found.add(resident.district());
            }
        }
        require(!voters.isEmpty() && found.equals(districts), "NoVoters");
        require(voters.size() <= PollRecords.MAX_CREDENTIALS, "TooManyVoters", "max", PollRecords.MAX_CREDENTIALS);
        return voters;
    }
}
