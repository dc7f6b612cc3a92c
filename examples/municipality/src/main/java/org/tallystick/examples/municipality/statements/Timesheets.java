package org.tallystick.examples.municipality.statements;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contracts.agreement.WorkRecords;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/** A dossier holding the lines of work statements prepared together, or a node's own copy of some of them. */
public record Timesheets(@MaxItems(WorkRecords.MAX_WORKS) List<Timesheet> sheets) {
    /** Indexes a node's own dossiers by work statement commitment. */
    static final Index<Timesheets> BY_COMMITMENT = Index.of(Timesheets.class, "commitment", Timesheets::commitments);

    static final Kind<Timesheets> KIND = Kind.of(Timesheets.class).shared().with(BY_COMMITMENT);

    // Upper bounds on the JSON size, which must fit in one dossier version.
    private static final int MAX_BYTES = 30_000;
    private static final int SHEET_BYTES = 130;
    private static final int LINE_BYTES = 52;
    private static final int CHARACTER_BYTES = 6;

    /** Copies the list. */
    public Timesheets {
        sheets = List.copyOf(sheets);
    }

    /** Packs the sheets, in order, into as few dossiers as possible. */
    static List<Timesheets> packed(List<Timesheet> sheets) {
        List<List<Timesheet>> packs = new ArrayList<>();
        int remainingBytes = 0;
        for (Timesheet sheet : sheets) {
            int characters = sheet.worker().length() + sheet.remark().length();
            int bytes = SHEET_BYTES + LINE_BYTES * sheet.lines().size() + CHARACTER_BYTES * characters;
            if (bytes > remainingBytes || packs.get(packs.size() - 1).size() == WorkRecords.MAX_WORKS) {
                packs.add(new ArrayList<>());
                remainingBytes = MAX_BYTES;
            }
            packs.get(packs.size() - 1).add(sheet);
            remainingBytes -= bytes;
        }
        return packs.stream().map(Timesheets::new).toList();
    }

    /**
     * Returns the id under which the supplier files it. It is derived from the content, so a caller cannot claim another
     * dossier's id.
     */
    public Hash id() {
        CanonicalWriter out = new CanonicalWriter(256).text("tallystick/timesheet/dossier");
        commitments().forEach(commitment -> out.hash(commitment));
        return Sha256.hash(out.toBytes());
    }

    List<Hash> commitments() {
        return sheets.stream().map(Timesheet::commitment).toList();
    }
}
