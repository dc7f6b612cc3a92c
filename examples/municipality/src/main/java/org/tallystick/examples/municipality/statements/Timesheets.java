package org.tallystick.examples.municipality.statements;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contracts.agreement.Agreement;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/** The dossier with the lines of statements that were prepared together, or a node's own copy of some of them. */
public record Timesheets(@MaxItems(Agreement.MAX_WORKS) List<Timesheet> sheets) {
    /** Finds a node's own dossiers by the commitment that a statement has. */
    static final Index<Timesheets> BY_COMMITMENT = Index.of(Timesheets.class, "commitment", Timesheets::commitments);

    static final Kind<Timesheets> KIND = Kind.of(Timesheets.class).shared().with(BY_COMMITMENT);

    // Upper bounds of the JSON, which must fit one version of a dossier.
    private static final int MAX_BYTES = 30_000;
    private static final int SHEET_BYTES = 130;
    private static final int LINE_BYTES = 52;
    private static final int CHARACTER_BYTES = 6;

    /** Copies the list. */
    public Timesheets {
        sheets = List.copyOf(sheets);
    }

    /** As few dossiers as hold some sheets, in their order. */
    static List<Timesheets> packed(List<Timesheet> sheets) {
        List<List<Timesheet>> packs = new ArrayList<>();
        int remainingBytes = 0;
        for (Timesheet sheet : sheets) {
            int characters = sheet.worker().length() + sheet.remark().length();
            int bytes = SHEET_BYTES + LINE_BYTES * sheet.lines().size() + CHARACTER_BYTES * characters;
            if (bytes > remainingBytes || packs.get(packs.size() - 1).size() == Agreement.MAX_WORKS) {
                packs.add(new ArrayList<>());
                remainingBytes = MAX_BYTES;
            }
            packs.get(packs.size() - 1).add(sheet);
            remainingBytes -= bytes;
        }
        return packs.stream().map(Timesheets::new).toList();
    }

    /** The id under which the supplier files it. It follows from the content, so a caller cannot occupy another dossier's id. */
    public Hash id() {
        CanonicalWriter out = new CanonicalWriter(256).text("tallystick/timesheet/dossier");
        commitments().forEach(commitment -> out.hash(commitment));
        return Sha256.hash(out.toBytes());
    }

    List<Hash> commitments() {
        return sheets.stream().map(Timesheet::commitment).toList();
    }
}
