package org.tallystick.cli.internal.governance;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.staking.StakingRecords.BondedStake;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.Profile;
import org.tallystick.contract.staking.StakingRecords.Stakes;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.contract.staking.StakingRecords.TokenFigures;
import org.tallystick.contract.staking.StakingRecords.UnbondingStake;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The output of {@code tallystick stake}: all candidates, and one account's stake. */
record StakeReport(Summary summary, AccountId account, Stakes own) {
    private static final String ROW = "%-16s %-10s %7s %16s %14s %10s\n";

    Reply reply(Hash asset) {
        TokenFigures token = summary.token();
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, ROW, "name", "state", "power", "stake", "rewards", "commission"));
        summary.candidates().forEach(profile -> text.append(row(profile)));
        for (Profile profile : summary.candidates()) {
            if (!profile.withheld().isZero()) {
                text.append(nameOf(profile.operator()) + " earns another " + profile.withheld()
                        + " with its next block.\n");
            }
        }
        text.append("\nToken " + token.symbol() + ": supply " + token.supply() + ", burned " + token.burned() + "\n");
        text.append("Asset " + asset + "\n");
        for (BondedStake stake : own.bonded()) {
            text.append("You have " + stake.amount() + " with " + nameOf(stake.operator()) + ", and can claim "
                    + stake.rewards() + ".\n");
        }
        if (!commission().isZero()) {
            text.append("As the operator of " + nameOf(account) + " you can also claim a commission of " + commission()
                    + ".\n");
        }
        for (UnbondingStake stake : own.unbonding()) {
            String release =
                    stake.releasedAt().map(time -> "is released at " + time).orElse("still carries power");
            text.append("You are unbonding " + stake.amount() + " from " + nameOf(stake.operator()) + "; it " + release
                    + ".\n");
        }
        return Reply.ok(text.toString())
                .with("asset", asset)
                .with("round", Long.toString(summary.round()))
                .with(
                        "candidates",
                        summary.candidates().stream().map(StakeReport::json).toList());
    }

    /** Returns the claimable operator commission, which is not included in staking rewards. */
    private Amount commission() {
        return summary.candidates().stream()
                .filter(profile -> profile.operator().equals(account))
                .map(Profile::commission)
                .findFirst()
                .orElse(Amount.ZERO);
    }

    private String row(Profile profile) {
        long total = summary.candidates().stream().mapToLong(Profile::power).sum();
        String power =
                profile.power() == 0 ? "-" : String.format(Locale.ROOT, "%.1f%%", 100.0 * profile.power() / total);
        Candidate candidate = profile.candidate();
        return String.format(
                Locale.ROOT,
                ROW,
                candidate.validator().name(),
                state(profile),
                power,
                profile.stake(),
                profile.earned(),
                candidate.commissionPercent() + "%");
    }

    private static String state(Profile profile) {
        Standing standing = profile.candidate().standing();
        if (standing != Standing.GOOD) {
            return standing.name().toLowerCase(Locale.ROOT);
        }
        return profile.power() > 0 ? "elected" : "candidate";
    }

    private static Map<String, Object> json(Profile profile) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", profile.candidate().validator().name());
        json.put("operator", profile.operator());
        json.put("state", state(profile));
        json.put("missedRounds", profile.candidate().missedRounds());
        json.put("power", Long.toString(profile.power()));
        json.put("stake", profile.stake().toString());
        json.put("rewards", profile.earned().toString());
        json.put("withheld", profile.withheld().toString());
        return json;
    }

    private String nameOf(AccountId operator) {
        return summary.candidates().stream()
                .filter(profile -> profile.operator().equals(operator))
                .map(profile -> profile.candidate().validator().name())
                .findFirst()
                .orElse(operator.toString());
    }
}
