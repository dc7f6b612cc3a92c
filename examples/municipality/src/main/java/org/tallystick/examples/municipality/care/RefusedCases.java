package org.tallystick.examples.municipality.care;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.Hash;

/**
 * The cases that caused the insurer's node to dispute a work statement. Shared with the care organisation, which then bills the
 * others.
 */
public record RefusedCases(Hash work, List<RefusedCase> cases) {
    static final Kind<RefusedCases> KIND = Kind.of(RefusedCases.class).shared();

    /** A rejected case, identified by its on-chain id. */
    public record RefusedCase(Hash careCase, LineFault fault) {}

    /** Returns the dossier id for a work statement. */
    static Hash idOf(Hash work) {
        return CareHashes.of("care refusal " + work.toHex());
    }

    List<Hash> with(LineFault fault) {
        return cases.stream()
                .filter(refused -> refused.fault() == fault)
                .map(RefusedCase::careCase)
                .toList();
    }

    RefusedCases without(List<Hash> released) {
        return new RefusedCases(
                work,
                cases.stream()
                        .filter(refused -> !released.contains(refused.careCase()))
                        .toList());
    }

    Optional<LineFault> faultOf(Hash careCase) {
        return cases.stream()
                .filter(refused -> refused.careCase().equals(careCase))
                .map(RefusedCase::fault)
                .findFirst();
    }
}
