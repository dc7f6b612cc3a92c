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

    /** Waits for the auditor's node to sync, then returns all findings for the year ending today. */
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

    /** Returns the findings for one rule, newest first. */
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

    /** Returns the rules with findings for a shop or right. */
    public static List<FindingRule> rulesAbout(DemoTown town, AccountId account) {
        return findings(town).stream()
                .filter(finding -> finding.accounts().contains(account))
                .map(AuditFinding::rule)
                .distinct()
                .toList();
    }
}
