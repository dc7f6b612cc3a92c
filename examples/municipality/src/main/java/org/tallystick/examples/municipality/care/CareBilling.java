package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.CaseStanding;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.CareBill.KeyHistory;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.examples.municipality.care.CareOperations.CareParty;
import org.tallystick.model.Hash;

/**
 * Batches closed cases into a work statement. A case is tied to no period or agreement: it is billed when enough cases are
 * ready, so the period reveals little about the dates of care. Signers see only the total.
 */
public final class CareBilling {
    /** Keeps the lines within one dossier. The terms may require more cases. */
    private static final int CASES_PER_BILL = 25;

    private static final int BILLS_SHOWN = 24;

    private final Kit kit;
    private final CareCases cases;
    private final CareParties parties;
    private final BilledCare billed;

    /** Lists what can be billed under each care agreement in which this organisation is the supplier. */
    public record CareToBill() implements Operation.Read<List<CareProposal>> {}

    /**
     * The next work statement under an agreement.
     *
     * @param ready the number of cases awaiting billing, including corrected ones
     * @param entry empty until there are enough new cases
     */
    public record CareProposal(Hash agreement, CareParty insurer, int ready, int minimum, Optional<WorkEntry> entry) {}

    /** Relays a proposed work statement, with the mothers' consents and the lines for the insurer. Returns its id. */
    public record PrepareCareBill(Signed<WorkList> signed) implements Operation.Write<Hash> {}

    /** Returns the lines of the care work statements that await a credit, and then of the latest ones received. */
    public record ReceivedCare() implements Operation.Read<List<ReceivedBill>> {}

    /**
     * A bill as shown to the insurer's staff.
     *
     * @param toCredit its work statement, if that has a contested case and is not yet credited
     */
    public record ReceivedBill(
            CareParty supplier, Instant at, List<ReceivedLine> lines, Optional<WorkEntry> toCredit) {}

    /**
     * A case on it, in quarters of an hour.
     *
     * @param unsigned the part of the quarters accepted by silence, and so attested only by the care organisation
     * @param isContested whether the mother has since reported one of its phones as not hers
     */
    public record ReceivedLine(
            String insured,
            YearMonth due,
            int indicated,
            int extra,
            int quarters,
            int unsigned,
            int before,
            KeyHistory keys,
            boolean isContested) {}

    private record ReadyCase(StoredCase kept, CareLine line, Optional<Hash> last) {
        Signed<CareConsent> consent() {
            return kept.now().consent().signed().orElseThrow();
        }
    }

    private record DraftBill(WorkEntry entry, CareBill bill, List<ReadyCase> cases) {}

    CareBilling(Kit kit, CareCases cases, CareParties parties, BilledCare billed) {
        this.kit = kit;
        this.cases = cases;
        this.parties = parties;
        this.billed = billed;
    }

    List<CareProposal> proposals() {
        List<CareProposal> proposals = new ArrayList<>();
        for (Hash id : parties.ownAgreements()) {
            AgreementRow row = kit.query(new AgreementOf(id)).orElseThrow();
            AgreementTerms terms = termsOf(id, row);
            LocalDate today = cases.today();
            if (!today.isBefore(row.firstDay())
                    && !today.isAfter(terms.cutOff(row.lastDay().getYear()))) {
                List<ReadyCase> ready = readyFor(row.client().name());
                Optional<WorkEntry> entry = draft(id, row, ready).map(DraftBill::entry);
                proposals.add(new CareProposal(
                        id, parties.named(row.client().name()), ready.size(), terms.minCases(), entry));
            }
        }
        return proposals;
    }

    Hash prepare(PrepareCareBill prepare, WriteRequest request) {
        List<WorkEntry> entries = prepare.signed().statement().entries();
        Operation.require(prepare.signed().signer().equals(request.caller()), "WrongSignature");
        Operation.require(
                entries.size() == 1
                        && parties.ownAgreements().contains(entries.get(0).agreement()),
                "NoCareAgreement");
        WorkEntry entry = entries.get(0);
        AgreementRow row = kit.query(new AgreementOf(entry.agreement())).orElseThrow();
        DraftBill draft = draft(entry.agreement(), row, readyFor(row.client().name()))
                .orElseThrow(() -> Operation.rejection("TooFewClosedCases"));
        Operation.require(draft.entry().equals(entry), "Overtaken");
        try {
            request.file(
                    Edit.create(entry.dossier(), draft.bill())
                            .sharedWith(row.client().name()),
                    new FileConsents(
                            draft.cases().stream().map(ReadyCase::consent).toList()),
                    new PrepareWork(prepare.signed()));
        } catch (RevertedException e) {
            Operation.require(!isRejection(e) || endSpentConsents(draft.cases(), request) == 0, "CareConsentSpent");
            throw e;
        }
        return entry.id();
    }

    /** A mother can spend her consent number elsewhere, which only the contract can detect. Returns the number of spent consents. */
    private static int endSpentConsents(List<ReadyCase> chosen, Clerk clerk) {
        int spent = 0;
        for (ReadyCase each : chosen) {
            try {
                clerk.call(new FileConsents(List.of(each.consent())));
            } catch (RevertedException e) {
                if (!isRejection(e)) {
                    throw e;
                }
                each.kept().save(each.kept().now().withoutConsent(), clerk);
                spent++;
            }
        }
        return spent;
    }

    private static boolean isRejection(RevertedException revert) {
        return revert.code().equals(StatementRejected.class.getSimpleName());
    }

    private AgreementTerms termsOf(Hash id, AgreementRow row) {
        return kit.query(new TermsOf(id, row.version())).orElseThrow().terms();
    }

    /** Sorted by random id, so the order reveals nothing about dates. */
    private List<ReadyCase> readyFor(String insurer) {
        List<ReadyCase> ready = new ArrayList<>();
        HeldCases held = new HeldCases(kit, billed);
        for (StoredCase kept : cases.with(CareCase.BY_PHASE, Phase.CLOSED)) {
            CareCase care = kept.now();
            if (care.mother().insurer().equals(insurer)
                    && care.consent().signed().isPresent()
                    && care.consent()
                            .contestableUntil()
                            .filter(kit.now()::isBefore)
                            .isEmpty()) {
                Billing billing = billed.of(care);
                CaseStanding standing = billed.standingOf(care);
                CareLine line = CareLine.of(care, billing.quarters());
                Hash log = line.signed().commitment();
                boolean isNewLog = standing.standing().stream()
                        .noneMatch(earlier -> earlier.log().equals(log));
                List<CareLine> others = ready.stream().map(ReadyCase::line).toList();
                if (!billing.isUnderWay()
                        && line.billed() != 0
                        && isNewLog
                        && held.faultOf(line, standing.last(), others).isEmpty()) {
                    ready.add(new ReadyCase(kept, line, standing.last()));
                }
            }
        }
        ready.sort(Comparator.comparing(each -> each.line().careCase()));
        return ready;
    }

    /** The contract accepts either enough new cases plus any others, or exactly the cases of a failed work statement. */
    private List<ReadyCase> chosenOf(List<ReadyCase> ready, int minimum) {
        List<ReadyCase> fresh =
                ready.stream().filter(each -> each.last().isEmpty()).toList();
        if (fresh.size() >= minimum) {
            Set<ReadyCase> chosen = Stream.of(fresh.subList(0, minimum), ready)
                    .flatMap(List::stream)
                    .distinct()
                    .limit(Math.max(minimum, CASES_PER_BILL))
                    .collect(Collectors.toSet());
            return ready.stream().filter(chosen::contains).toList();
        }
        for (Hash last :
                ready.stream().flatMap(each -> each.last().stream()).distinct().toList()) {
            List<ReadyCase> same = ready.stream()
                    .filter(each -> each.last().equals(Optional.of(last)))
                    .toList();
            boolean hasFailed = billed.standingOf(same.get(0).kept().now()).standing().stream()
                    .noneMatch(billing -> billing.work().equals(last));
            if (hasFailed && same.size() == billed.work(last).entry().cases().size()) {
                return same;
            }
        }
        return List.of();
    }

    /** The draft is deterministic for a set of cases, so nothing is filed until a user signs it. */
    private Optional<DraftBill> draft(Hash agreement, AgreementRow row, List<ReadyCase> ready) {
        AgreementTerms terms = termsOf(agreement, row);
        List<ReadyCase> chosen = chosenOf(ready, terms.minCases());
        YearMonth period = terms.cycle().periodOf(Collections.min(List.of(cases.today(), row.lastDay())));
        String ids = chosen.stream().map(each -> each.line().careCase().toHex()).collect(Collectors.joining());
        String attempt = chosen.stream()
                .map(each -> each.last().orElse(Hash.ZERO).toHex())
                .collect(Collectors.joining());
        List<CareLine> lines = chosen.stream().map(ReadyCase::line).toList();
        CareBill bill = new CareBill(kit.secret("care bill " + ids + attempt), kit.organisation(), lines);
        if (bill.quarters() <= 0) {
            return Optional.empty();
        }
        WorkEntry entry = new WorkEntry(
                agreement,
                row.version(),
                period,
                subjectOf(chosen, bill),
                bill.items(),
                bill.commitment(),
                CareHashes.of("care lines " + bill.commitment().toHex()),
                Optional.empty(),
                bill.cases());
        return Optional.of(new DraftBill(entry, bill, chosen));
    }

    /** A work statement supersedes a disputed or outdated one for its cases, which is then shown as corrected. */
    private Hash subjectOf(List<ReadyCase> chosen, CareBill bill) {
        return chosen.stream()
                .flatMap(each -> each.last().stream())
                .map(billed::work)
                .filter(work -> work.state() == WorkState.DISPUTED || work.state() == WorkState.OUTDATED)
                .map(work -> work.entry().subject())
                .findFirst()
                .orElse(bill.commitment());
    }

    /** Removes fully billed cases from the office's list. After a credit, the office closes them again. */
    void archiveBilled(Clerk clerk) {
        Clerk.forEach(cases.with(CareCase.BY_PHASE, Phase.CLOSED), kept -> {
            CareCase care = kept.now();
            Billing billing = billed.of(care);
            if (!billing.isUnderWay() && billing.quarters() == care.log().counted()) {
                kept.save(care.in(Phase.DONE), clerk);
            }
        });
    }

    List<ReceivedBill> received() {
        ContestedBills contested = new ContestedBills(kit);
        Map<Version<CareBill>, WorkEntry> toCredit = new LinkedHashMap<>();
        contested
                .uncredited()
                .forEach(bill -> toCredit.put(bill.lines(), bill.work().entry()));
        Set<CareBill> shown = new HashSet<>();
        return Stream.concat(
                        toCredit.keySet().stream(),
                        kit.dossiers().newest(CareBill.class, 0, BILLS_SHOWN).versions().stream())
                .filter(version -> !version.value().supplier().equals(kit.organisation()) && shown.add(version.value()))
                .map(version -> new ReceivedBill(
                        parties.named(version.value().supplier()),
                        version.at(),
                        version.value().lines().stream()
                                .map(line -> shown(
                                        line,
                                        contested.isContested(version.value().supplier(), line)))
                                .toList(),
                        Optional.ofNullable(toCredit.get(version))))
                .toList();
    }

    private static ReceivedLine shown(CareLine line, boolean isContested) {
        LogSummary signed = line.signed();
        return new ReceivedLine(
                signed.insured(),
                signed.due(),
                line.indicated() - line.takenOff(),
                line.extra(),
                line.quarters(),
                Math.max(0, line.quarters() - signed.quarters()),
                line.before(),
                line.keys(),
                isContested);
    }
}
