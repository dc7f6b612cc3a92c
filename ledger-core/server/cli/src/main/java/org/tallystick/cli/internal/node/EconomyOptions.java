package org.tallystick.cli.internal.node;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.governance.ProposeCommand;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.StakingTerms;
import org.tallystick.node.internal.MemberCard;
import picocli.CommandLine.Option;

/** Options of {@code found} for an open network with fees and proof of stake. */
final class EconomyOptions {
    private static final long DEFAULT_BALANCE = 1_000_000_000_000L;
    private static final int DEFAULT_COMMISSION = 10;
    private static final StakingTerms DEFAULT = StakingTerms.DEFAULT;

    @Option(
            names = "--token",
            paramLabel = "SYMBOL",
            description = "Create an open network with fees in this token (experimental).")
    private String symbol;

    @Option(
            names = "--balance",
            paramLabel = "AMOUNT",
            description = "Initial balance per initial member (experimental). Default: 10^12.")
    private Long balance;

    @Option(
            names = "--stake",
            paramLabel = "AMOUNT",
            description = "Enable proof of stake, with this amount bonded per initial member (experimental).")
    private Long stake;

    @Option(
            names = "--commission",
            paramLabel = "PERCENT",
            description = "Commission of each initial member (experimental). Default: 10.")
    private Integer commission;

    @Option(
            names = "--min-stake",
            paramLabel = "AMOUNT",
            description = "Minimum self-stake (experimental). Default: 10^9.")
    private Long minStake;

    @Option(
            names = "--max-validators",
            paramLabel = "N",
            description = "Maximum validator set size (experimental). Default: 31.")
    private Integer maxValidators;

    @Option(names = "--unbonding", paramLabel = "TIME", description = "Unbonding period (experimental). Default: 336h.")
    private String unbonding;

    @Option(
            names = "--election-interval",
            paramLabel = "TIME",
            description = "Minimum time between epochs (experimental). Default: 1h.")
    private String electionInterval;

    @Option(
            names = "--round",
            paramLabel = "TIME",
            description = "Minimum time between reward payments (experimental). Default: 1m.")
    private String round;

    @Option(
            names = "--missed-rounds",
            paramLabel = "N",
            description = "Consecutive missed rounds before suspension (experimental). Default: 60.")
    private Integer missedRounds;

    @Option(
            names = "--slash",
            paramLabel = "PERCENT",
            description = "Stake burned for equivocation (experimental). Default: 10.")
    private Integer slashPercent;

    /** Builds the economy for the initial members; empty without {@code --token}. Throws for incompatible options. */
    Optional<Economy> of(List<MemberCard> initialMembers) {
        boolean hasTerms = Stream.of(
                        commission,
                        minStake,
                        maxValidators,
                        unbonding,
                        electionInterval,
                        round,
                        missedRounds,
                        slashPercent)
                .anyMatch(Objects::nonNull);
        if (hasTerms && stake == null) {
            throw Exit.USAGE.because("staking options need --stake");
        }
        if (symbol == null && (stake != null || balance != null)) {
            throw Exit.USAGE.because("--balance and --stake need --token");
        }
        try {
            return Optional.ofNullable(symbol).map(given -> economy(initialMembers));
        } catch (IllegalArgumentException e) {
            throw Exit.USAGE.because(e.getMessage());
        }
    }

    private Economy economy(List<MemberCard> cards) {
        List<AccountId> accounts =
                cards.stream().map(card -> card.governor().account()).toList();
        Amount each = Amount.of(Objects.requireNonNullElse(balance, DEFAULT_BALANCE));
        Economy economy = new Economy(
                symbol,
                accounts.stream()
                        .map(account -> new Economy.FirstBalance(account, each))
                        .toList(),
                Economy.FeeTerms.DEFAULT);
        if (stake == null) {
            return economy;
        }
        int percent = Objects.requireNonNullElse(commission, DEFAULT_COMMISSION);
        return economy.withStaking(
                terms(),
                accounts.stream()
                        .map(account -> new Economy.InitialStake(account, Amount.of(stake), percent))
                        .toList());
    }

    private StakingTerms terms() {
        return new StakingTerms(
                Objects.requireNonNullElse(maxValidators, DEFAULT.maxValidators()),
                minStake == null ? DEFAULT.minStake() : Amount.of(minStake),
                unbonding == null ? DEFAULT.unbonding() : ProposeCommand.time(unbonding),
                electionInterval == null ? DEFAULT.electionInterval() : ProposeCommand.time(electionInterval),
                round == null ? DEFAULT.round() : ProposeCommand.time(round),
                Objects.requireNonNullElse(missedRounds, DEFAULT.maxMissedRounds()),
                Objects.requireNonNullElse(slashPercent, DEFAULT.slashPercent()));
    }

    /** Summarises an economy for review by a joining member. Each line ends with a line break. */
    static String summary(Economy economy) {
        String token = "Token:      " + economy.symbol() + "; initial balances "
                + economy.balances().stream()
                        .map(Economy.FirstBalance::amount)
                        .distinct()
                        .limit(4)
                        .toList() + "\n";
        return token
                + economy.staking().map(staking -> summary(staking.terms())).orElse("");
    }

    private static String summary(StakingTerms terms) {
        return "Staking:    up to " + terms.maxValidators() + " validators, each with at least " + terms.minStake()
                + " of its own\n"
                + "Unbonding:  "
                + terms.unbonding().toString().substring("PT".length()).toLowerCase(Locale.ROOT)
                + "; equivocation burns " + terms.slashPercent() + " percent\n";
    }
}
