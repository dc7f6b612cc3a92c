package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.EntitlementRecords.AlreadyIssued;
import org.tallystick.contracts.entitlement.EntitlementRecords.Issue;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.examples.municipality.Casework.BeginImport;
import org.tallystick.examples.municipality.Casework.Child;
import org.tallystick.examples.municipality.Casework.Dossier;
import org.tallystick.examples.municipality.Casework.Family;
import org.tallystick.examples.municipality.Casework.FileDossier;
import org.tallystick.examples.municipality.Casework.Offer;
import org.tallystick.examples.municipality.Dossiers.Sheet;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.examples.municipality.FamilyList.Listed;
import org.tallystick.examples.municipality.FamilyList.Remark;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Compares a list with the dossiers and the ledger, and does what is missing. So repeating or resuming a list is the same as uploading it. */
final class ListImport {
    private static final Logger LOG = LoggerFactory.getLogger(ListImport.class);
    private static final int MAX_SHOWN_REMARKS = 500;
    private static final int CALLS_PER_STEP = 50;

    /** The age from which a child gets the second amount of an offer. */
    private static final int OLDER_FROM = 12;

    /** The part of the progress bar that filing the dossiers takes. Issuing the rights takes the rest. */
    private static final int FILING_PERCENT = 80;

    /** An unchanged dossier of this age is filed again, which renews its term of retention. */
    private static final Duration REFILE_AFTER = Duration.ofDays(365);

    /** The kinds of remark that are dropped first when there are too many to show. */
    private static final Set<String> MINOR_REMARKS = Set.of("OutsideIncome", "OutsideAge", "Updated", "DoubleLine");

    /** What a list would do; at most 500 remarks are shown. */
    record Forecast(
            int families,
            int newFamilies,
            int grants,
            int alreadyIssued,
            long cents,
            boolean fitsBudget,
            int remarkCount,
            List<Remark> remarks) {}

    /** Of the last import since the start. {@code problem} is empty or a reason. */
    record ImportProgress(boolean running, int percent, String problem) {}

    private final TownService town;
    private final Executor background;
    private volatile ImportProgress progress = new ImportProgress(false, 0, "Interrupted");

    ListImport(TownService town, Executor background) {
        this.town = town;
        this.background = background;
    }

    /** A child counts from its lowest age to the end of the quarter in which it outgrows the highest. */
    static long unitsFor(Offer offer, LocalDate born, int income, LocalDate day) {
        LocalDate startOfQuarter = day.with(IsoFields.DAY_OF_QUARTER, 1);
        boolean isTooYoung = born.plusYears(offer.minAge()).isAfter(day);
        boolean isTooOld = born.plusYears(offer.maxAge() + 1L).isBefore(startOfQuarter);
        if (isTooYoung || isTooOld || income > offer.maxIncome()) {
            return 0;
        }
        boolean isOlder = !born.plusYears(OLDER_FROM).isAfter(day);
        long whole = (isOlder ? offer.olderAmount() : offer.amount()).units();
        if (income <= offer.fullIncome()) {
            return whole;
        }
        // Between the two limits of income, the amount falls evenly to half.
        long excess = income - (long) offer.fullIncome();
        long range = offer.maxIncome() - (long) offer.fullIncome();
        return whole - whole * excess / (2 * range);
    }

    @Endpoint(Caller.OFFICER)
    Forecast previewList(Scheme scheme, byte[] file) {
        return new Comparison(scheme, file).forecast();
    }

    @Endpoint(Caller.OFFICER)
    ImportProgress importProgress() {
        return progress;
    }

    /** Starts an import in the background; {@link #importProgress} tells how it goes. */
    @Endpoint(Caller.OFFICER)
    synchronized void importList(Scheme scheme, byte[] file) {
        require(!progress.running(), "ImportRunning");
        progress = new ImportProgress(true, 0, "");
        background.execute(() -> {
            try {
                run(scheme, file);
                progress = new ImportProgress(false, 100, "");
            } catch (RuntimeException e) {
                LOG.warn("an import ended early", e);
                RuntimeException fault = TownApplication.forClient(e);
                String problem = fault instanceof OperationRejectedException ? fault.getMessage() : "Interrupted";
                progress = new ImportProgress(false, 0, problem);
            }
        });
    }

    /** Calls are shuffled, or their order in the blocks would show the order of the list, and who are siblings. */
    private void run(Scheme scheme, byte[] file) {
        Optional<Long> token = Optional.of(town.call(new BeginImport()));
        Comparison work = new Comparison(scheme, file);
        require(work.forecast().fitsBudget(), "SoldOut");
        Collections.shuffle(work.dossiers, new SecureRandom());
        Collections.shuffle(work.issues, new SecureRandom());
        List<FileDossier> filings = work.dossiers.stream()
                .map(dossier -> new FileDossier(dossier, token))
                .toList();
        inSteps(filings, 0, FILING_PERCENT);
        inSteps(work.issues, FILING_PERCENT, 100);
    }

    private void inSteps(List<? extends Call<?>> calls, int fromPercent, int toPercent) {
        for (int done = 0; done < calls.size(); done += CALLS_PER_STEP) {
            progress = new ImportProgress(true, fromPercent + (toPercent - fromPercent) * done / calls.size(), "");
            List<? extends Call<?>> step = calls.subList(done, Math.min(done + CALLS_PER_STEP, calls.size()));
            // Deposited first, the dossiers of a step share a block instead of making one each.
            step.stream()
                    .flatMap(call -> call instanceof FileDossier filing ? Stream.of(filing.dossier()) : Stream.empty())
                    .map(dossier -> town.ledger.attachments().deposit(town.office.id(), dossier))
                    .toList()
                    .forEach(CompletableFuture::join);
            town.callAll(step, AlreadyIssued.class);
        }
    }

    /** The difference between a list and what the town has: the dossiers to file, and the rights to issue. */
    private final class Comparison {
        final List<Attachment<Dossier>> dossiers = new ArrayList<>();
        final List<Issue> issues = new ArrayList<>();
        private final Map<String, Sheet<Family>> known = new HashMap<>();
        private final Map<String, String> familyOfChild = new HashMap<>();
        private final Scheme scheme;
        private final Plan plan;
        private final FamilyList list;
        private int newFamilies;
        private int alreadyIssued;

        Comparison(Scheme scheme, byte[] file) {
            this.scheme = scheme;
            this.plan = town.plan(scheme);
            require(!town.hasEnded(plan), "Ended");
            this.list = new FamilyList(file, TownService.day(town.now()));
            town.dossiers.all(Family.class).forEach(this::addKnown);
            list.families.values().forEach(this::compare);
        }

        private void addKnown(Sheet<Family> sheet) {
            Family family = sheet.matter();
            known.put(family.number(), sheet);
            family.children().forEach(child -> familyOfChild.put(child.bsn(), family.number()));
        }

        private void compare(Listed listed) {
            Sheet<Family> old = known.get(listed.family().number());
            if (old == null) {
                compareNew(listed);
            } else {
                compareKnown(listed, old);
            }
        }

        /** A family gets a dossier only if one of its children gets a right. */
        private void compareNew(Listed listed) {
            Family family = listed.family();
            int issuesBefore = issues.size();
            List<Child> children = mergeAndGrant(listed, List.of());
            if (issues.size() > issuesBefore) {
                newFamilies++;
                Family first = completed(family, family.iban(), children, family.salt());
                dossiers.add(Dossiers.attachment(PrintedCodes.random(), first, Bytes.EMPTY));
            }
        }

        private void compareKnown(Listed listed, Sheet<Family> old) {
            Family before = old.matter();
            List<Child> children = mergeAndGrant(listed, before.children());
            Family after = completed(listed.family(), chooseIban(listed, old), children, before.salt());
            boolean hasChanged = !after.equals(before);
            if (hasChanged || old.at().plus(REFILE_AFTER).isBefore(town.now())) {
                dossiers.add(Dossiers.attachment(old.id(), after, Bytes.EMPTY).replacing(old.commitment()));
            }
            if (hasChanged) {
                remark(listed, after.iban().equals(before.iban()) ? "Updated" : "NewIban", after.name());
            }
        }

        private static Family completed(Family listed, String iban, List<Child> children, Hash salt) {
            return new Family(listed.number(), listed.name(), listed.address(), iban, listed.income(), children, salt);
        }

        /** An old list must not bring back an account that has been replaced since. */
        private String chooseIban(Listed listed, Sheet<Family> old) {
            String present = old.matter().iban();
            String proposed = listed.family().iban();
            if (proposed.isEmpty() || proposed.equals(present)) {
                return present;
            }
            boolean wasReplaced = town.dossiers.history(old.id()).stream()
                    .map(version -> (Family) version.matter())
                    .anyMatch(earlier -> earlier.iban().equals(proposed));
            if (wasReplaced) {
                remark(listed, "OldIban", listed.family().name());
                return present;
            }
            return proposed;
        }

        /** Grants the listed children their rights, and returns them together with the known ones. No child is dropped. */
        private List<Child> mergeAndGrant(Listed listed, List<Child> knownChildren) {
            Family family = listed.family();
            Map<String, Child> byBsn = new LinkedHashMap<>();
            for (Child child : knownChildren) {
                byBsn.put(child.bsn(), child);
                if (family.children().stream().map(Child::bsn).noneMatch(child.bsn()::equals)) {
                    remark(listed, "MissingChild", child.name());
                }
            }
            for (Child entry : family.children()) {
                String itsFamily = familyOfChild.getOrDefault(entry.bsn(), family.number());
                if (!itsFamily.equals(family.number())) {
                    remark(listed, "OtherFamily", entry.name());
                } else if (!byBsn.containsKey(entry.bsn()) && hasSameNameAndBirthday(entry, byBsn.values())) {
                    remark(listed, "OtherBsn", entry.name());
                } else {
                    Hash salt = byBsn.getOrDefault(entry.bsn(), entry).salt(); // a known child keeps its pseudonyms
                    Child child = new Child(entry.bsn(), entry.name(), entry.born(), salt);
                    byBsn.put(child.bsn(), child);
                    grant(listed, child);
                }
            }
            return List.copyOf(byBsn.values());
        }

        private static boolean hasSameNameAndBirthday(Child child, Collection<Child> others) {
            return others.stream()
                    .anyMatch(other ->
                            other.born().equals(child.born()) && other.name().equalsIgnoreCase(child.name()));
        }

        private void remark(Listed listed, String kind, String name) {
            list.remarks.add(new Remark(listed.line(), kind, name));
        }

        /** Plans the child's right unless it has one, or remarks why it gets none. */
        private void grant(Listed listed, Child child) {
            Owner owner = child.in(scheme);
            if (town.books.grants.containsKey(owner)) {
                alreadyIssued++;
                return;
            }
            Offer offer = town.offer(scheme);
            LocalDate born = LocalDate.parse(child.born());
            long units = unitsFor(offer, born, listed.family().income(), firstDay());
            if (units > 0) {
                AccountId cardWithoutKey = new AccountId(owner.person());
                issues.add(new Issue(owner, cardWithoutKey, Amount.of(units)));
            } else {
                boolean qualifiesWithoutIncome = unitsFor(offer, born, 0, firstDay()) > 0;
                remark(listed, qualifiesWithoutIncome ? "OutsideIncome" : "OutsideAge", child.name());
            }
        }

        /** The day on which ages count: today, or the first day of a scheme that has not begun. */
        private LocalDate firstDay() {
            return TownService.day(
                    Collections.max(List.of(town.now(), plan.terms().from())));
        }

        Forecast forecast() {
            long units =
                    issues.stream().mapToLong(issue -> issue.amount().units()).sum();
            long cents = units * plan.terms().cents();
            boolean fitsBudget = units + plan.budget().granted().units()
                    <= plan.terms().total().units();
            return new Forecast(
                    list.families.size(),
                    newFamilies,
                    issues.size(),
                    alreadyIssued,
                    cents,
                    fitsBudget,
                    list.remarks.size(),
                    shownRemarks());
        }

        private List<Remark> shownRemarks() {
            Comparator<Remark> minorLast = Comparator.comparing(remark -> MINOR_REMARKS.contains(remark.kind()));
            return list.remarks.stream()
                    .sorted(minorLast.thenComparing(Remark::line))
                    .limit(MAX_SHOWN_REMARKS)
                    .sorted(Comparator.comparing(Remark::line))
                    .toList();
        }
    }
}
