package org.tallystick.examples.municipality.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.examples.municipality.audit.AuditFinding;
import org.tallystick.examples.municipality.audit.AuditOperations.FindingPage;
import org.tallystick.examples.municipality.audit.AuditOperations.ListFindings;
import org.tallystick.examples.municipality.audit.AuditOperations.RuleCount;
import org.tallystick.examples.municipality.audit.AuditOperations.ShownFinding;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.model.AccountId;

/** HTTP client that simulates the auditor's home screen on the auditor's node. */
public final class AuditDesk {
    private AuditDesk() {}

    /** All findings of the year up to today, once the auditor's node has every block. */
    public static List<AuditFinding> findings(DemoTown town) {
        town.catchUp();
        List<AuditFinding> all = new ArrayList<>();
        FindingPage first = town.auditor().call(new ListFindings(Optional.empty(), Optional.empty(), 0));
        for (RuleCount counted : first.counts()) {
            List<AuditFinding> shown = first.findings().stream()
                    .map(ShownFinding::finding)
                    .filter(finding -> finding.rule() == counted.rule())
                    .toList();
            all.addAll(shown.size() == counted.count() ? shown : findings(town, counted.rule()));
        }
        return all;
    }

    /** The same for one rule, the latest first. */
    public static List<AuditFinding> findings(DemoTown town, FindingRule rule) {
        town.catchUp();
        List<AuditFinding> all = new ArrayList<>();
        Optional<Integer> next = Optional.of(0);
        while (next.isPresent()) {
            FindingPage page = town.auditor().call(new ListFindings(Optional.empty(), Optional.of(rule), next.get()));
            page.findings().forEach(shown -> all.add(shown.finding()));
            next = page.next();
        }
        return all;
    }

    /** The rules that have found something about a shop or a right. */
    public static List<FindingRule> rulesAbout(DemoTown town, AccountId account) {
        return findings(town).stream()
                .filter(finding -> finding.accounts().contains(account))
                .map(AuditFinding::rule)
                .distinct()
                .toList();
    }
}
