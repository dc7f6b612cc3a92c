package org.tallystick.cli.internal.governance;

import java.io.IOException;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.cli.internal.command.AccountNames;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.BondedStake;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Profile;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.contract.staking.StakingRecords.Resume;
import org.tallystick.contract.staking.StakingRecords.Stakes;
import org.tallystick.contract.staking.StakingRecords.StakesOf;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.contract.staking.StakingRecords.Withdraw;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.MemberCard;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows staking status and submits operator and delegator calls, resolving validators by name. */
@Command(name = "stake", description = "Show stake, register as a validator, or delegate (experimental).")
public final class StakeCommand implements Remote {
    private static final String ACTIONS =
            "register AMOUNT, bond NAME AMOUNT, unbond NAME AMOUNT, withdraw NAME, claim NAME, or resume";

    @CommandLine.Mixin
    private RunningNode.SigningOptions signing;

    @Option(
            names = "--commission",
            paramLabel = "PERCENT",
            description = "For register; it never changes (experimental). Default: 10.")
    private int commission = 10;

    @Option(names = "--name", paramLabel = "NAME", description = "For register. Default: that of the node's card.")
    private String name;

    @Parameters(paramLabel = "ACTION", description = ACTIONS + ". NAME is a validator's, or its operator's account.")
    private List<String> args = new ArrayList<>();

    @Override
    public Reply run(RunningNode node) throws IOException, MalformedException {
        if (node.ledger().genesis().staking().isEmpty()) {
            throw Exit.USAGE.because("this ledger has no staking; its governors choose the validators");
        }
        Summary summary = node.ledger().query(new Overview()).join();
        if (args.isEmpty()) {
            AccountId account = signing.account(node);
            return new StakeReport(
                            summary,
                            account,
                            node.ledger().query(new StakesOf(account)).join())
                    .reply(FeesContract.asset(node.ledger().genesis().economy().orElseThrow()));
        }
        AccountClient client = signing.at(node);
        CallOutcome<?> result;
        try {
            result = client.callForOutcome(call(node, client.id(), summary)).join();
        } catch (IllegalArgumentException e) {
            throw Exit.USAGE.because(e.getMessage());
        }
        Receipt receipt = result.receiptOrThrow();
        if (receipt.outcome() instanceof Outcome.Reverted why) {
            throw node.reverted(why);
        }
        Optional<String> paid = Optional.ofNullable(result.resultOrThrow()).map(Object::toString);
        Optional<String> fee = receipt.fee().map(charged -> charged.amount().toString());
        return Reply.ok("Final in block " + receipt.height() + "."
                        + fee.map(amount -> " It has paid a fee of " + amount + ".")
                                .orElse("")
                        + paid.map(amount -> " Paid out: " + amount + ".").orElse("") + advice())
                .with("id", receipt.transactionId())
                .with("fee", fee.orElse(null))
                .with("paid", paid.orElse(null));
    }

    private Call<?> call(RunningNode node, AccountId sender, Summary summary) throws IOException {
        return switch (args.get(0) + "/" + (args.size() - 1)) {
            case "register/1" -> registration(node, sender);
            case "bond/2" -> new Bond(operator(node, summary), amount());
            case "unbond/2" ->
                unbonding(
                        operator(node, summary),
                        amount(),
                        node.ledger().query(new StakesOf(sender)).join());
            case "withdraw/1" -> new Withdraw(operator(node, summary));
            case "claim/1" -> new Claim(operator(node, summary));
            case "resume/0" -> new Resume();
            default -> throw Exit.USAGE.because("write one of: " + ACTIONS);
        };
    }

    /** Converts tokens to shares, which are worth less than one unit after slashing. */
    static Unbond unbonding(AccountId operator, Amount amount, Stakes stakes) {
        Optional<BondedStake> listed = stakes.bonded().stream()
                .filter(stake -> stake.operator().equals(operator))
                .findFirst();
        if (listed.isEmpty()) {
            return new Unbond(operator, amount); // none, or not among those listed; the contract decides
        }
        BondedStake bonded = listed.get();
        if (amount.compareTo(bonded.amount()) > 0) {
            throw Exit.USAGE.because("this account has only " + bonded.amount() + " bonded to that validator");
        }
        return new Unbond(
                operator, amount.times(bonded.shares().units(), bonded.amount().units(), RoundingMode.UP));
    }

    private String advice() {
        return switch (args.get(0)) {
            case "register", "resume" -> "\nKeep the node running: it must be online to be elected.";
            case "unbond" ->
                "\ntallystick stake shows when it is released. A validator's node must run until it has no power.";
            default -> "";
        };
    }

    private Register registration(RunningNode node, AccountId operator) throws IOException {
        NodeSettings settings = node.settings();
        return Register.sign(
                GenesisCodec.chainId(node.ledger().genesis()),
                operator,
                name != null ? name : nameOnCard(settings),
                settings.votingKey(),
                settings.identity().nodeKey(),
                commission,
                amount());
    }

    private static String nameOnCard(NodeSettings settings) throws IOException {
        Path card = settings.file(MemberCard.FILE);
        if (!Files.exists(card)) { // e.g. for a tenant
            throw Exit.USAGE.because("give your validator's name with --name");
        }
        return MemberCard.read(card).validator().name();
    }

    /** Any candidate can choose its name, so one that is also the name of another account is ambiguous. */
    private AccountId operator(RunningNode node, Summary summary) {
        String given = args.get(1);
        AccountNames accounts = node.accounts();
        List<AccountId> named = Stream.concat(
                        accounts.accountsNamed(given).stream(),
                        summary.candidates().stream()
                                .filter(profile ->
                                        profile.candidate().validator().name().equals(given))
                                .map(Profile::operator))
                .distinct()
                .toList();
        if (Ids.isWhole(given)) {
            return accounts.parse(given);
        }
        if (named.size() != 1) {
            throw Exit.USAGE.because(
                    (named.isEmpty() ? "no listed candidate has" : "several accounts have or have had")
                            + " the name " + SafeText.quote(given)
                            + "; give a name that tallystick stake lists, or the operator's account, which --json adds",
                    named.stream()
                            .map(AccountId::toString)
                            .map(accounts::annotate)
                            .toList());
        }
        return named.get(0);
    }

    private Amount amount() {
        String given = args.get(args.size() - 1);
        if (!given.matches("[1-9][0-9]{0,17}")) {
            throw Exit.USAGE.because("an amount is a whole number of smallest units, not " + SafeText.quote(given));
        }
        return Amount.of(Long.parseLong(given));
    }
}
