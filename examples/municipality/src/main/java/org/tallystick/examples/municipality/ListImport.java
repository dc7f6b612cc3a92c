package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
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
import org.tallystick.examples.municipality.FamilyList.Remark;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/** Compares a list with the dossiers and the ledger, and does what is missing. So repeating or resuming a list is the same as uploading it. */
final class ListImport {
    private static final Logger LOG = LoggerFactory.getLogger(ListImport.class);
    private static final int OLDER_FROM = 12;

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
        LocalDate quarter = day.with(IsoFields.DAY_OF_QUARTER, 1);
        if (born.plusYears(offer.minAge()).isAfter(day)
                || born.plusYears(offer.maxAge() + 1L).isBefore(quarter)
                || income > offer.maxIncome()) {
            return 0;
        }
        long whole = (born.plusYears(OLDER_FROM).isAfter(day) ? offer.amount() : offer.olderAmount()).units();
        long above = income - (long) offer.fullIncome();
        return above <= 0 ? whole : whole - whole * above / (2L * (offer.maxIncome() - offer.fullIncome()));
    }

    @Endpoint(Caller.OFFICER)
    Forecast previewList(Scheme scheme, byte[] file) {
        return new Comparison(scheme, file).forecast();
    }

    @Endpoint(Caller.OFFICER)
    ImportProgress importProgress() {
        return progress;
    }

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
                progress = new ImportProgress(
                        false,
                        0,
                        TownApplication.forClient(e) instanceof OperationRejectedException named
                                ? named.getMessage()
                                : "Interrupted");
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
        inSteps(
                work.dossiers.stream()
                        .map(dossier -> new FileDossier(dossier, token))
                        .toList(),
                0,
                80);
        inSteps(work.issues, 80, 100);
    }

    private void inSteps(List<? extends Call<?>> calls, int fromPercent, int toPercent) {
        for (int done = 0; done < calls.size(); done += 50) {
            progress = new ImportProgress(true, fromPercent + (toPercent - fromPercent) * done / calls.size(), "");
            List<? extends Call<?>> step = calls.subList(done, Math.min(done + 50, calls.size()));
            // Deposited first, the dossiers of a step share a block instead of making one each.
            step.stream()
                    .flatMap(call -> call instanceof FileDossier filing ? Stream.of(filing.dossier()) : Stream.empty())
                    .map(dossier -> town.ledger.attachments().deposit(town.office.id(), dossier))
                    .toList()
                    .forEach(CompletableFuture::join);
            town.callAll(step, AlreadyIssued.class);
        }
    }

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
            town.dossiers.all(Family.class).forEach(sheet -> {
                known.put(sheet.matter().number(), sheet);
                sheet.matter()
                        .children()
                        .forEach(child ->
                                familyOfChild.put(child.bsn(), sheet.matter().number()));
            });
            list.families
                    .values()
                    .forEach(listed -> compare(
                            listed.family(), (kind, name) -> list.remarks.add(new Remark(listed.line(), kind, name))));
        }

        private void compare(Family listed, BiConsumer<String, String> remark) {
            Sheet<Family> old = known.get(listed.number());
            Map<String, Child> children = new LinkedHashMap<>();
            for (Child child : old == null ? List.<Child>of() : old.matter().children()) {
                children.put(child.bsn(), child);
                if (listed.children().stream()
                        .noneMatch(listedChild -> listedChild.bsn().equals(child.bsn()))) {
                    remark.accept("MissingChild", child.name());
                }
            }
            int before = issues.size();
            for (Child listedChild : listed.children()) {
                Child child = new Child(
                        listedChild.bsn(),
                        listedChild.name(),
                        listedChild.born(),
                        children.getOrDefault(listedChild.bsn(), listedChild).salt());
                if (!familyOfChild
                        .getOrDefault(listedChild.bsn(), listed.number())
                        .equals(listed.number())) {
                    remark.accept("OtherFamily", listedChild.name());
                } else if (!children.containsKey(listedChild.bsn())
                        && children.values().stream()
                                .anyMatch(other -> other.born().equals(listedChild.born())
                                        && other.name().equalsIgnoreCase(listedChild.name()))) {
                    remark.accept("OtherBsn", listedChild.name());
                } else {
                    children.put(child.bsn(), child);
                    if (!grant(child, listed.income())) {
                        boolean ofAge = unitsFor(town.offer(scheme), LocalDate.parse(child.born()), 0, firstDay()) > 0;
                        remark.accept(ofAge ? "OutsideIncome" : "OutsideAge", listedChild.name());
                    }
                }
            }
            Family base = old == null ? listed : old.matter();
            boolean replaced = !base.iban().equals(listed.iban())
                    && town.dossiers.history(old.id()).stream()
                            .anyMatch(version ->
                                    ((Family) version.matter()).iban().equals(listed.iban()));
            if (replaced && !listed.iban().isEmpty()) {
                remark.accept("OldIban", listed.name());
            }
            Family next = new Family(
                    listed.number(),
                    listed.name(),
                    listed.address(),
                    replaced || listed.iban().isEmpty() ? base.iban() : listed.iban(),
                    listed.income(),
                    List.copyOf(children.values()),
                    base.salt());
            if (old == null && issues.size() > before) {
                newFamilies++;
                dossiers.add(Dossiers.attachment(PrintedCodes.random(), next, Bytes.EMPTY));
            } else if (old != null
                    && (!next.equals(base)
                            || old.at().plus(Duration.ofDays(365)).isBefore(town.now()))) {
                // Filing it again also renews its term of retention.
                dossiers.add(Dossiers.attachment(old.id(), next, Bytes.EMPTY).replacing(old.commitment()));
                if (!next.equals(base)) {
                    remark.accept(next.iban().equals(base.iban()) ? "Updated" : "NewIban", next.name());
                }
            }
        }

        /** Whether the child has or gets the right. No key belongs to its first card. */
        private boolean grant(Child child, int income) {
            Owner owner = child.in(scheme);
            if (town.books.grants.containsKey(owner)) {
                alreadyIssued++;
                return true;
            }

            long units = unitsFor(town.offer(scheme), LocalDate.parse(child.born()), income, firstDay());
            return units > 0 && issues.add(new Issue(owner, new AccountId(owner.person()), Amount.of(units)));
        }

        private LocalDate firstDay() {
            return TownService.day(
                    Collections.max(List.of(town.now(), plan.terms().from())));
        }

        Forecast forecast() {
            long units =
                    issues.stream().mapToLong(issue -> issue.amount().units()).sum();
            Comparator<Remark> order =
                    Comparator.comparing((Remark one) -> List.of("OutsideIncome", "OutsideAge", "Updated", "DoubleLine")
                            .contains(one.kind()));
            return new Forecast(
                    list.families.size(),
                    newFamilies,
                    issues.size(),
                    alreadyIssued,
                    units * plan.terms().cents(),
                    units + plan.budget().granted().units()
                            <= plan.terms().total().units(),
                    list.remarks.size(),
                    list.remarks.stream()
                            .sorted(order.thenComparing(Remark::line))
                            .limit(500)
                            .sorted(Comparator.comparing(Remark::line))
                            .toList());
        }
    }
}
