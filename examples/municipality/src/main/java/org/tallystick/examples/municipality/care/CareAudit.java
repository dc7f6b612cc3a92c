package org.tallystick.examples.municipality.care;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.CaseBilling;
import org.tallystick.contracts.agreement.CareRecords.CaseOf;
import org.tallystick.contracts.agreement.CareRecords.MidwifeOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.CareBill.SaltedQuarters;
import org.tallystick.examples.municipality.care.RefusedCases.RefusedCase;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.Hash;

/**
 * Validates the lines of an open care work statement. The insurer's node runs it automatically and trusts only the ledger: the
 * contract has verified the signatures of mothers and midwives, and this class checks that they cover the billed hours.
 *
 * @param beside bills that count as billed, though this node has no copy of them yet
 */
record CareAudit(Kit kit, BilledCare billed, Collection<CareBill> beside) {
    /** Returns an error in the bill as a whole rather than in one case. */
    static Optional<LineFault> faultOfBill(CareBill bill, WorkRow work) {
        WorkEntry entry = work.entry();
        if (!bill.supplier().equals(work.host()) || !bill.cases().equals(entry.cases())) {
            return Optional.of(LineFault.MALFORMED);
        }
        return bill.items().equals(entry.items()) ? Optional.empty() : Optional.of(LineFault.OTHER_SUMS);
    }

    List<RefusedCase> rejectedCasesOf(CareBill bill, WorkRow work) {
        return bill.lines().stream()
                .flatMap(line ->
                        faultOf(line, bill, work).stream().map(fault -> new RefusedCase(line.careCase(), fault)))
                .toList();
    }

    /** A zero line would serve only to pad a work statement to its minimum size. */
    private static boolean isWellFormed(CareLine line) {
        List<SaltedQuarters> salted =
                Stream.concat(line.extras().stream(), line.notices().stream()).toList();
        return line.signed().insured().matches(Mother.INSURED)
                && line.billed() != 0
                && line.extras().size() <= Indication.MAX_EXTRAS
                && line.notices().size() <= VisitLog.MAX_REMINDERS
                && salted.stream().distinct().count() == salted.size()
                && IntStream.concat(
                                IntStream.of(
                                        line.indicated(),
                                        line.takenOff(),
                                        line.quarters(),
                                        line.signed().quarters()),
                                salted.stream().mapToInt(SaltedQuarters::quarters))
                        .allMatch(quarters -> quarters >= 0 && quarters <= Indication.MAX_QUARTERS);
    }

    private Optional<LineFault> faultOf(CareLine line, CareBill bill, WorkRow work) {
        if (!isWellFormed(line)) {
            return Optional.of(LineFault.MALFORMED);
        }
        List<CaseBilling> standing = standing(new CareKey(bill.supplier(), line.careCase()));
        int place = standing.indexOf(
                new CaseBilling(work.entry().id(), line.signed().commitment()));
        if (place < 0
                || !line.signed().insurer().equals(work.client().name())
                || line.quarters() > line.signed().quarters() + silent(line, bill.supplier())) {
            return Optional.of(LineFault.CARE_NOT_ACCEPTED);
        }
        List<CareLine> earlier = billed.linesOf(line.careCase(), standing.subList(0, place));
        if (line.before() != earlier.stream().mapToInt(CareLine::billed).sum()) {
            return Optional.of(LineFault.CARE_TWICE);
        }
        return faultOfHours(line, bill);
    }

    /** The checks that need no work statement. The care organisation's node runs them too. */
    Optional<LineFault> faultOfHours(CareLine line, CareBill bill) {
        if (!isWellFormed(line)) {
            return Optional.of(LineFault.MALFORMED);
        } else if (line.billed() > 0 && line.addresses().isEmpty()) {
            return Optional.of(LineFault.CARE_WITHOUT_POSTED_LETTER);
        } else if (line.billed() > 0 && new ContestedBills(kit).isContested(bill.supplier(), line)) {
            return Optional.of(LineFault.CARE_CONTESTED);
        } else if (!line.extras().stream().allMatch(extra -> isSigned(extra, line, bill.supplier()))) {
            return Optional.of(LineFault.CARE_WITHOUT_MIDWIFE);
        } else if (line.indicated() < Indication.MIN_QUARTERS
                || line.indicated() + line.extra() > Indication.MAX_QUARTERS
                || line.quarters() > line.indicated() - line.takenOff() + line.extra()) {
            return Optional.of(LineFault.CARE_ABOVE_INDICATION);
        }
        return fitsOneBirth(linesOfBirth(line, bill)) ? Optional.empty() : Optional.of(LineFault.CARE_TWICE);
    }

    private List<CaseBilling> standing(CareKey key) {
        return kit.query(new CaseOf(key)).standing();
    }

    /** Returns the quarter hours covered by reminders whose response period has expired. */
    private int silent(CareLine line, String supplier) {
        CareCases cases = new CareCases(kit);
        return line.notices().stream()
                .filter(notice -> {
                    Hash hash = CareHashes.notice(notice.salt(), line.careCase(), notice.quarters());
                    return cases.ageOf(supplier, hash).compareTo(CareCases.RESPONSE_PERIOD) >= 0;
                })
                .mapToInt(SaltedQuarters::quarters)
                .sum();
    }

    private boolean isSigned(SaltedQuarters extra, CareLine line, String supplier) {
        Hash word = CareHashes.word(extra.salt(), line.careCase(), extra.quarters());
        return kit.query(new MidwifeOf(new CareKey(supplier, word))).isPresent();
    }

    /** Returns the latest line of every billed case for this birth, across all organisations. */
    private Collection<CareLine> linesOfBirth(CareLine line, CareBill bill) {
        Map<CareKey, CareLine> last = new HashMap<>();
        for (Version<CareBill> kept :
                kit.dossiers().lookup(CareBill.BY_INSURED, line.signed().insured())) {
            for (CareLine other : ofSameBirth(kept.value(), line)) {
                CareKey key = new CareKey(kept.value().supplier(), other.careCase());
                billed.linesOf(key.id(), standing(key)).forEach(stands -> last.put(key, stands));
            }
        }
        for (CareBill open : Stream.concat(beside.stream(), Stream.of(bill)).toList()) {
            ofSameBirth(open, line).forEach(other -> last.put(new CareKey(open.supplier(), other.careCase()), other));
        }
        return last.values();
    }

    private static List<CareLine> ofSameBirth(CareBill bill, CareLine line) {
        LogSummary mother = line.signed();
        return bill.lines().stream()
                .filter(other -> other.signed().insured().equals(mother.insured())
                        && other.signed().insurer().equals(mother.insurer())
                        && Mother.isSameBirth(other.signed().due(), mother.due()))
                .toList();
    }

    /** Each birth has a single indication, regardless of how many organisations provided care. */
    private static boolean fitsOneBirth(Collection<CareLine> lines) {
        int indicated = lines.stream().mapToInt(CareLine::indicated).max().orElseThrow();
        int given = lines.stream().mapToInt(CareLine::quarters).sum();
        return given <= Indication.MAX_QUARTERS
                && given <= indicated + lines.stream().mapToInt(CareLine::extra).sum();
    }
}
