package org.tallystick.examples.municipality.audit;

import org.tallystick.model.AccountId;
import java.util.stream.Collectors;
import java.util.Comparator;
import org.tallystick.examples.municipality.audit.AuditOperations.FindingPage;
import java.util.function.Function;
import java.util.List;
import org.tallystick.examples.municipality.audit.AuditOperations.ListFindings;
import java.util.Map;
import org.tallystick.application.Operation;
import java.util.Optional;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.examples.municipality.audit.AuditOperations.RuleCount;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.examples.municipality.audit.AuditOperations.ShownFinding;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.Town;

/** Applies all rules to a year. Nothing is stored, so nobody can mark a finding as seen, or make it go away. */
record FindingList(Town town) {
    private static final int PAGE = 25;
    private static final int FIRST_OF_RULE = 3;
    private static final int MAX_NAMED = 10;

    FindingPage page(ListFindings asked) {
        Operation.require(asked.skip() >= 0, "OutOfRange");
        AuditYear year = AuditYear.upTo(asked.until(), town.today());
        Map<FindingRule, List<AuditFinding>> byRule = all(year).collect(Collectors.groupingBy(AuditFinding::rule));
        Function<FindingRule, List<AuditFinding>> of = rule -> byRule.getOrDefault(rule, List.of());
        List<RuleCount> counts =
                Stream.of(FindingRule.values()).map(rule -> new RuleCount(rule, of.apply(rule).size())).toList();
        List<ShownFinding> page = asked.rule()
                .map(rule -> of.apply(rule).stream().skip(asked.skip()).limit(PAGE))
                .orElseGet(() -> Stream.of(FindingRule.values()).flatMap(rule -> of.apply(rule).stream().limit(FIRST_OF_RULE)))
                .map(this::shown)
                .toList();
        int end = asked.skip() + page.size();
        Optional<Integer> next = asked.rule().filter(rule -> end < of.apply(rule).size()).map(rule -> end);
        return new FindingPage(year.from(), year.until(), counts, page, next);
    }

    private Stream<AuditFinding> all(AuditYear year) {
        YearRecords records = new YearRecords(town, year);
        Map<AccountId, ShopTrail> shops = new ShopTrails(town).all();
        List<PayoutTrail> payouts = new PayoutTrails(town).of(year);
        return Stream.of(
                        AccountFindings.of(shops, payouts),
                        ShopFindings.of(shops.values()),
                        PaperFindings.of(records.madePayments(), shops, records.takings()),
                        BankFindings.of(payouts, town.kit().now()),
                        FamilyFindings.of(new FamilyTrails(town).of(year), payouts),
                        StaffFindings.of(records.orders(), records.persons(), records.began()),
                        records.plainFindings())
                .flatMap(List::stream)
                .filter(finding -> year.has(finding.at()))
                .sorted(Comparator.comparing(AuditFinding::at).reversed());
    }

    private ShownFinding shown(AuditFinding finding) {
        AuditNames names = new AuditNames(town);
        return new ShownFinding(
                finding,
                finding.accounts().stream().limit(MAX_NAMED).map(names::party).toList(),
                names.orders(finding.orders().stream().limit(MAX_NAMED)),
                finding.persons().stream().limit(MAX_NAMED).map(names::staff).toList());
    }
}
