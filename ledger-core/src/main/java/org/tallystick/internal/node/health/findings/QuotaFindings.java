package org.tallystick.internal.node.health.findings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.model.SafeText;

/** Warns before an organisation's quota runs out. The findings do not contain the usage, so they do not change with every block. */
public final class QuotaFindings {
    private static final int WARNING_PERCENT = 80;
    private static final int MAX_FINDINGS = 8;

    private QuotaFindings() {}

    /** Returns a finding for each organisation that has nearly used a quota; at most eight. */
    public static List<Finding> of(List<QuotaUse> quotas) {
        return quotas.stream()
                .filter(use -> !raised(use).equals(use.quota()))
                .limit(MAX_FINDINGS)
                .map(QuotaFindings::finding)
                .toList();
    }

    private static Quota raised(QuotaUse use) {
        Quota quota = use.quota();
        return new Quota(
                raised(quota.bytesPerDay(), use.bytesUsed()),
                raised(quota.stateBytes(), use.stateUsed()),
                quota.bytesPerMinute());
    }

    /** Doubles a limit until the usage is below the warning level. A limit of zero stays: the governors have set it to stop a flood. */
    private static long raised(long limit, long used) {
        long raised = limit;
        while (raised > 0 && raised < Quota.MAX && used * 100 >= raised * WARNING_PERCENT) {
            raised = Math.min(2 * raised, Quota.MAX);
        }
        return raised;
    }

    private static Finding finding(QuotaUse use) {
        Quota raised = raised(use);
        List<String> limits = new ArrayList<>();
        if (raised.bytesPerDay() != use.quota().bytesPerDay()) {
            limits.add(use.quota().bytesPerDay() + " bytes per day");
        }
        if (raised.stateBytes() != use.quota().stateBytes()) {
            limits.add(use.quota().stateBytes() + " bytes of state");
        }
        String text = "The organisation " + SafeText.quote(use.organisation()) + " has used at least " + WARNING_PERCENT
                + "% of its quota of " + String.join(" and ", limits) + ".";
        Map<String, String> details = new HashMap<>();
        details.put("organisation", use.organisation());
        details.put("bytesPerDay", Long.toString(raised.bytesPerDay()));
        details.put("stateBytes", Long.toString(raised.stateBytes()));
        raised.bytesPerMinute().ifPresent(limit -> details.put("bytesPerMinute", limit.toString()));
        String remedy = Remedies.of(Cause.QUOTA_NEARLY_USED, Map.of("command", proposal(use.organisation(), raised)));
        return Finding.of(Cause.QUOTA_NEARLY_USED, Optional.empty(), text, remedy, true, details);
    }

    /** Returns the command that proposes a quota. No name has a character that is special within double quotes. */
    private static String proposal(String organisation, Quota quota) {
        String name = "organisation=" + organisation;
        return "tallystick propose call members SetQuota "
                + (name.contains(" ") || name.contains("'") ? '"' + name + '"' : name)
                + " quota.bytesPerDay=" + quota.bytesPerDay()
                + " quota.stateBytes=" + quota.stateBytes()
                + quota.bytesPerMinute()
                        .map(limit -> " quota.bytesPerMinute=" + limit)
                        .orElse("");
    }
}
