package org.tallystick.examples.municipality.demo.story;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.examples.municipality.demo.story.FraudAttempt.FraudVerdict;
import tools.jackson.databind.json.JsonMapper;

/**
 * Results of the school year scenario. Money is in cents and times are in seconds.
 *
 * @param personalData how often it was found, by place
 */
public record SchoolYearResults(
        int families,
        int shops,
        long payments,
        MoneyResults money,
        long wrongRefusals,
        Map<String, Long> rightRefusals,
        List<String> differences,
        boolean rootsEqual,
        Map<String, Long> personalData,
        List<FraudAttempt> frauds,
        TimeResults times) {
    private static final int MIN_FRAUD_ATTEMPTS = 20;
    private static final int MAX_RESTART_GROWTH = 2;

    /** The auditor's totals, the bank's payments, and the amount paid that the shadow accounts would have rejected. */
    public record MoneyResults(Budget totals, long paidByBank, long overspent) {}

    /** Measured timings. */
    public record TimeResults(
            Map<String, Long> tillMillis,
            List<Double> outages,
            double takeover,
            double restartFirstDay,
            double restart,
            double duration) {}

    private long personalDataFound() {
        return personalData.values().stream().mapToLong(Long::longValue).sum();
    }

    private long unseen() {
        return frauds.stream()
                .filter(fraud -> fraud.verdict() == FraudVerdict.UNSEEN)
                .count();
    }

    /** Returns the names of the results that failed their checks. */
    public List<String> failures() {
        Map<String, Boolean> isSound = new LinkedHashMap<>();
        isSound.put("overspent", money.overspent() == 0);
        isSound.put("wrong_refusals", wrongRefusals == 0);
        isSound.put("differences", differences.isEmpty());
        isSound.put("roots_equal", rootsEqual);
        isSound.put("personal_data_found", personalDataFound() == 0);
        isSound.put("fraud_attempts", frauds.size() >= MIN_FRAUD_ATTEMPTS);
        isSound.put("fraud_unseen", unseen() == 0);
        isSound.put("restart_s", times.restart() <= MAX_RESTART_GROWTH * times.restartFirstDay());
        return isSound.keySet().stream().filter(name -> !isSound.get(name)).toList();
    }

    /** The file that {@code --json} writes. */
    public String toJson() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("frauds", frauds.stream().map(SchoolYearResults::fieldsOf).toList());
        fields.put("fraud_attempts", frauds.size());
        fields.put("fraud_unseen", unseen());
        fields.put("families", families);
        fields.put("shops", shops);
        fields.put("payments", payments);
        fields.put("granted", money.totals().granted().units());
        fields.put("paid", money.totals().paid().units());
        fields.put("refunded", money.totals().refunded().units());
        fields.put("left", money.totals().left().units());
        fields.put("paid_by_bank", money.paidByBank());
        fields.put("overspent", money.overspent());
        fields.put("wrong_refusals", wrongRefusals);
        fields.put("right_refusals", rightRefusals);
        fields.put("differences", differences);
        fields.put("roots_equal", rootsEqual);
        fields.put("personal_data_found", personalDataFound());
        fields.put("personal_data_places", personalData);
        fields.put("till_ms", times.tillMillis());
        fields.put("outages_s", times.outages());
        fields.put("takeover_s", times.takeover());
        fields.put("restart_first_day_s", times.restartFirstDay());
        fields.put("restart_s", times.restart());
        fields.put("duration_s", times.duration());
        return new JsonMapper().writerWithDefaultPrettyPrinter().writeValueAsString(fields);
    }

    private static Map<String, String> fieldsOf(FraudAttempt fraud) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("name", fraud.name());
        fields.put("tried", fraud.tried());
        fields.put("verdict", fraud.verdict().name().toLowerCase(Locale.ROOT));
        fields.put("evidence", fraud.evidence());
        return fields;
    }
}
