package org.tallystick.examples.municipality.care;

import java.util.List;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.care.Indication.EarlierCare;
import org.tallystick.examples.municipality.care.MotherConsent.UsedLetter;
import org.tallystick.model.Hash;

/**
 * The lines of a work statement for care, shared by the care organisation with the insurer. They contain what the insurer's
 * node needs for {@code CareAudit}, but no names, addresses, dates, visits or reasons. Durations are in quarter-hours.
 */
public record CareBill(Hash salt, String supplier, List<CareLine> lines) {
    static final Index<CareBill> BY_INSURED = Index.of(
            CareBill.class,
            "insured",
            bill -> bill.lines().stream()
                    .map(line -> line.signed().insured())
                    .distinct()
                    .toList());
    static final Index<CareBill> BY_COMMITMENT =
            Index.of(CareBill.class, "commitment", bill -> List.of(bill.commitment()));
    static final Index<CareBill> BY_CONTEST_NOTICE = Index.of(
            CareBill.class,
            "contest notice",
            bill -> bill.lines().stream()
                    .map(line -> new CareKey(bill.supplier(), line.contestNotice()))
                    .distinct()
                    .toList());
    static final Kind<CareBill> KIND = Kind.of(CareBill.class)
            .shared()
            .with(BY_INSURED)
            .with(BY_COMMITMENT)
            .with(BY_CONTEST_NOTICE);

    private static final int HUNDREDTHS_A_QUARTER = 25;

    /** A number of quarter-hours and the salt of its on-chain hash. */
    public record SaltedQuarters(Hash salt, int quarters) {}

    /**
     * The keys with which a case was signed, without any dates.
     *
     * @param phones the number of phones that have had access; each after the first came from a new letter
     * @param hasDeskCode whether two employees handed over the code for one of them
     * @param isRedirected whether the address or policy changed between two letters
     */
    public record KeyHistory(int phones, boolean hasDeskCode, boolean isRedirected) {
        static KeyHistory of(List<UsedLetter> letters) {
            return new KeyHistory(
                    letters.size(),
                    letters.stream().anyMatch(UsedLetter::isFromDesk),
                    letters.stream().anyMatch(UsedLetter::isRedirected));
        }
    }

    /**
     * One case.
     *
     * @param signed what the mother's consent on the ledger commits to
     * @param indicated before anything is taken off
     * @param takenOff for days in hospital, and for what earlier organisations have used of the indication
     * @param extras midwives' attestations
     * @param notices the reminders after which silence has accepted visits
     * @param quarters all care of this case
     * @param before what earlier statements have billed of it
     * @param addresses the salted hashes of the addresses of all used letters; empty while the signing phone has a code from staff
     */
    public record CareLine(
            Hash careCase,
            LogSummary signed,
            int indicated,
            int takenOff,
            List<SaltedQuarters> extras,
            List<SaltedQuarters> notices,
            int quarters,
            int before,
            KeyHistory keys,
            List<Hash> addresses) {
        static CareLine of(CareCase care, int before) {
            Indication indication = care.indication();
            EarlierCare earlier = indication.earlier();
            return new CareLine(
                    care.ids().onLedger(),
                    care.summary(),
                    indication.assessment().quarters(),
                    indication.takenOff() + earlier.quarters() - earlier.extra(),
                    indication.extras().stream()
                            .filter(extra -> extra.quarters() > 0)
                            .map(extra -> new SaltedQuarters(extra.salt(), extra.quarters()))
                            .toList(),
                    care.log().unanswered().stream()
                            .map(reminder -> new SaltedQuarters(reminder.salt(), reminder.quarters()))
                            .toList(),
                    care.log().counted(),
                    before,
                    KeyHistory.of(care.consent().letters()),
                    care.consent().isLastFromDesk() ? List.of() : addressesOf(care));
        }

        private static List<Hash> addressesOf(CareCase care) {
            return care.consent().letters().stream()
                    .map(letter -> CareHashes.address(care.ids().salt(), letter.addressKey()))
                    .distinct()
                    .toList();
        }

        /** Returns the notice that is on the ledger if the mother has contested a phone. */
        Hash contestNotice() {
            return CareHashes.contest(signed.salt(), careCase);
        }

        /** Returns the quarter hours that this work statement adds; negative for some corrections. */
        int billed() {
            return quarters - before;
        }

        int extra() {
            return extras.stream().mapToInt(SaltedQuarters::quarters).sum();
        }
    }

    int quarters() {
        return lines.stream().mapToInt(CareLine::billed).sum();
    }

    /** Care is billed at the first rate of its agreement. */
    List<WorkItem> items() {
        return List.of(WorkItem.rate(0, (long) quarters() * HUNDREDTHS_A_QUARTER));
    }

    List<Hash> cases() {
        return lines.stream().map(CareLine::careCase).toList();
    }

    /** SHA-256 of all fields. */
    Hash commitment() {
        CanonicalWriter out = new CanonicalWriter(1_024).text("tallystick/care/bill");
        out.hash(salt).text(supplier).i32(lines.size());
        for (CareLine line : lines) {
            out.hash(line.careCase()).hash(line.signed().commitment());
            out.i32(line.indicated()).i32(line.takenOff()).i32(line.quarters()).i32(line.before());
            KeyHistory keys = line.keys();
            out.i32(keys.phones()).i32(keys.hasDeskCode() ? 1 : 0).i32(keys.isRedirected() ? 1 : 0);
            out.i32(line.addresses().size());
            line.addresses().forEach(out::hash);
            for (List<SaltedQuarters> salted : List.of(line.extras(), line.notices())) {
                out.i32(salted.size());
                salted.forEach(each -> out.hash(each.salt()).i32(each.quarters()));
            }
        }
        return Sha256.hash(out.toBytes());
    }

    /** Omits the lines, which must not be logged. */
    @Override
    public String toString() {
        return "a bill of " + lines.size() + " cases";
    }
}
