package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Unit;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Notebook;
import org.tallystick.node.Setting;
import org.tallystick.node.Timer;

/** Several calls or changes in one command, the word for no limit, and the keeper that a node has by its settings. */
@Timeout(300)
@Tag("slow")
class SeveralCallsTest {
    @TempDir
    private static Path directory;

    private static RunningNode node;
    private static AccountId account;

    public static final class Tally extends RecordContract {
        public record Total(Map<String, Long> counts, Set<String> skipped) implements Query<Map<String, Long>> {}

        public record Award(String symbol, @Unit("{symbol}") Amount amount) implements Call<Void> {}

        public Tally() {
            super("tally", 1);
            voidCall(Award.class, (award, context) -> {});
            query(Total.class, (total, state) -> {
                Map<String, Long> kept = new HashMap<>(total.counts());
                total.skipped().forEach(kept::remove);
                return kept;
            });
        }
    }

    @BeforeAll
    static void open() {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.toString(),
                        Setting.LISTEN, "127.0.0.1:0",
                        Setting.DEVELOPMENT, "true"));
        List<Contract<?>> contracts = List.of(new Notebook(), new Tally());
        Ledger ledger = settings.builder(contracts).open();
        ledger.ready().join();
        node = new RunningNode(ledger, settings);
        account = settings.client(ledger).id();
    }

    @AfterAll
    static void close() {
        node.ledger().close();
    }

    private static String run(String commandLine, Exit expected) {
        return run(commandLine, expected.ordinal());
    }

    private static String run(String commandLine, int expectedCode) {
        Optional<RunningNode> where = commandLine.startsWith("check-proof") ? Optional.empty() : Optional.of(node);
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, where)
                .execute(commandLine.split(" "));
        assertThat(code).as("%s", output).isEqualTo(expectedCode);
        return output.toString();
    }

    @Test
    void aTransactionOfSeveralCallsHasTheirResultsAndAProofThatShowsEach() {
        String issue = "token Issue symbol=EUR to=" + account + " amount=100";

        String output = run("call notebook WritePage page=1 text=first + " + issue, Exit.OK);

        assertThat(output).contains("Answer to call 2:").doesNotContain("call 1");
        run("prove both.proof " + output.replaceFirst("(?s).*transaction (\\w+).*", "$1"), Exit.OK);
        assertThat(run("check-proof both.proof --trust genesis.json --accept-one-signer", Exit.OK))
                .contains(
                        "call 1, of notebook: WritePage {\"page\":\"1\",\"text\":\"first\"}",
                        "call 2, of token: Issue {\"symbol\":\"EUR\"");
    }

    @Test
    void aContractsAccountIsGivenByItsName() {
        String issue = "call token Issue symbol=NOK amount=3 to=contract:";
        String balance = "query token BalanceOf asset=" + TokenContract.assetId(account, "NOK") + " account=";

        assertThat(run(issue + "logg", Exit.USAGE)).contains("to: the ledger has no contract logg");
        assertThat(run(balance + "token", Exit.USAGE)).contains("64 hexadecimal digits, contract:NAME");
        assertThat(run(issue + "token", Exit.REJECTED)).contains("contract:token", "cannot spend");
        run(issue + "governance", Exit.OK);

        assertThat(run(balance + GovernanceContract.ACCOUNT, Exit.OK)).contains("3 NOK");
        assertThat(run(balance + "contract:governance", Exit.OK)).contains("3 NOK");
    }

    @Test
    void onlyInTheTokenContractDoesASymbolNameAnAssetOfTheSender() {
        run("call token CreateAsset symbol=PTS decimals=4", Exit.OK);

        assertThat(run("call tally Award symbol=PTS amount=12.50", Exit.USAGE)).contains("knows no such asset");
        run("call tally Award symbol=PTS amount=1250", Exit.OK);
    }

    @Test
    void tokensAreGivenAndShownWithTheirDecimals() {
        String issue = "token Issue symbol=CHF to=" + account + " amount=";
        String create = "token CreateAsset symbol=CHF decimals=2 cap=1000.00";
        assertThat(run("call " + create + " + " + issue + "20", Exit.USAGE)).contains("amount: 20 is ambiguous");
        run("call " + create + " + " + issue + "20.0", Exit.OK);
        String asset = " asset=" + TokenContract.assetId(account, "CHF");
        String burn = "call token Burn" + asset + " amount=";
        String balance = "query token BalanceOf" + asset + " account=" + account;

        assertThat(run(burn + "7", Exit.USAGE)).contains("7.0 means whole tokens, and 7units the smallest units");
        run(burn + "7.0", Exit.OK);
        run(burn + "50units", Exit.OK);
        assertThat(run(burn + "0.005", Exit.USAGE)).contains("amount: CHF has 2 decimals");
        assertThat(run(burn + "13.00", Exit.REJECTED)).contains("has 12.50 CHF, but needs 13.00 CHF.");

        assertThat(run(balance, Exit.OK).strip()).isEqualTo("12.50 CHF");
        assertThat(run(balance + " --json", Exit.OK)).contains("\"value\":\"1250\"");
        assertThat(run("query token AssetOf" + asset, Exit.OK)).contains("\"cap\":\"1000.00 CHF\"");
        assertThat(run("call token Burn amount=1.5 asset=" + Hash.ZERO, Exit.USAGE))
                .contains("no such asset");
        run("propose call token CreateAsset symbol=CHF decimals=3 + call " + issue + "1.5", Exit.OK);
        Hash ofGovernors = TokenContract.assetId(GovernanceContract.ACCOUNT, "CHF");
        assertThat(run("query token BalanceOf asset=" + ofGovernors + " account=" + account, Exit.OK))
                .contains("1.500 CHF");
        assertThat(run(
                        "propose call token Approve asset=" + ofGovernors + " spender=" + account
                                + " amount=2.5 expiresAt=2999-01-01T00:00:00Z",
                        Exit.OK))
                .contains("to take up to 2.500 CHF");
    }

    @Test
    void mapsAndSetsAreGivenAndShownAsJson() {
        String query = "query tally Total counts={\"c\":3,\"b\":2,\"a\":1} skipped=";

        assertThat(run(query + "[\"b\"]", Exit.OK)).contains("{\"a\":\"1\",\"c\":\"3\"}");
        assertThat(run(query + "[\"b\",\"b\"]", Exit.USAGE)).contains("Total.skipped has the same item twice");
    }

    @Test
    void theHistoryOfAKeyHasOneChangePerTransactionAndAdvisesHowToContinue() {
        String issue = "token Issue symbol=OLD to=" + account + " amount=";
        run("call " + issue + "1", Exit.OK);
        run("call " + issue + "10 + " + issue + "100", Exit.OK);
        Hash asset = TokenContract.assetId(account, "OLD");
        String history = "history token balances asset=" + asset + " account=" + account;

        String newest = run(history + " --limit 1", Exit.OK);

        assertThat(newest).contains("from developer", "\"111 OLD\"").doesNotContain("\"1 OLD\"");
        assertThat(run(history + newest.replaceFirst("(?s).*add( --after \\S+).*", "$1"), Exit.OK))
                .contains("\"1 OLD\"")
                .doesNotContain("\"111 OLD\"", "--after");
        assertThat(run("history token assets " + asset + " --json", Exit.OK)).contains("\"TRANSACTION\"", "\"OLD\"");
        assertThat(run("history token assets " + Hash.ZERO, Exit.OK)).contains("never written");
        assertThat(run("history token", Exit.USAGE))
                .contains("balances asset=SYMBOL|ID account=ACCOUNT", "assets SYMBOL|ID");
        assertThat(run("history token assets x", Exit.USAGE)).contains("64 hexadecimal digits");
        assertThat(run(history + " --after x", Exit.USAGE)).contains("value of next");
        assertThat(run(history + " --limit 0", Exit.USAGE)).contains("from 1 to 1000");

        long height = Long.parseLong(newest.replaceFirst("(?s).*Block (\\d+) at.*", "$1"));
        String time = newest.replaceFirst("(?s).*Block \\d+ at (\\S+),.*", "$1");
        assertThat(run(history + " --as-of " + (height - 1), Exit.OK).strip()).isEqualTo("\"1 OLD\"");
        assertThat(run(history + " --json --as-of " + time, Exit.OK)).contains("exists", "\"111\"");
        assertThat(run(history + " --as-of 0", Exit.OK)).contains("no value as of block 0");
        assertThat(run(history + " --as-of 999999", Exit.UNKNOWN)).contains("not final yet");
        assertThat(run(history + " --as-of noon", Exit.USAGE)).contains("a height, or a time");
    }

    @Test
    void aProofOfAStepShowsItsCallsAndSaysWhenTheyHadNoEffect() {
        Step step = Step.of(
                List.of(new Notebook.WritePage(9, "ordered")), node.ledger().state()::codec);
        List<Run> runs = approved(List.of(step, step)); // the page is taken at the second

        List<String> reports = new ArrayList<>();
        for (CallResult<StepResult> result :
                node.settings().client(node.ledger()).callInOrder(runs).join()) {
            String file = "step" + reports.size() + ".proof";
            run("prove " + file + " " + result.receipt().transactionId(), Exit.OK);
            int exitCode = reports.isEmpty() ? 0 : 4; // the second step had no effect
            reports.add(run("check-proof " + file + " --trust genesis.json --accept-one-signer", exitCode));
        }

        assertThat(reports.get(0))
                .contains("a step of an order", "call 1, of notebook: WritePage {\"page\":\"9\"", "succeeded");
        assertThat(reports.get(1)).contains("none of its calls had an effect").doesNotContain("succeeded");
    }

    /** Appoints two officers, who prepare and approve the steps. */
    private static List<Run> approved(List<Step> steps) {
        Ledger ledger = node.ledger();
        Office office = new Office("officer", "");
        SecureRandom random = new SecureRandom();
        List<PrivateKey> keys = List.of(PrivateKey.generate(random), PrivateKey.generate(random));
        List<AccountId> staff =
                keys.stream().map(key -> AccountCodec.idOf(key.publicKey())).toList();
        node.settings()
                .client(ledger)
                .call(new MembersContract.AdmitAccount("developer", office.account()))
                .join();
        String grant = "propose call access GrantToGuest terms.upTo=unlimited holder.scope= holder.role=";
        run(grant + "registrar holder.account=" + account, Exit.OK);
        for (AccountId officer : staff) {
            run(grant + "officer holder.account=" + officer, Exit.OK);
            run("call approvals Enrol scope= account=" + officer + " person=" + officer, Exit.OK);
            run("propose call approvals AppointDevice scope= device=" + officer, Exit.OK);
        }
        Hash hash = ApprovalsContract.hashOf(steps);
        Instant end = Instant.now().truncatedTo(ChronoUnit.MILLIS).plusSeconds(3_600);
        PrepareOrder order = new PrepareOrder(office, "write", hash, steps.size(), end, 0, end, Optional.empty());
        Hash id = order.id(ledger.chainId(), staff.get(0));
        ApproveOrder approval = new ApproveOrder(office, id, hash, 0, end, Optional.empty());
        ContractCodec codec = ledger.state().codec(Prepare.class);
        node.settings()
                .client(ledger)
                .callForOutcome(CallBatch.of(
                        new Prepare(codec.sign(ledger.chainId(), order, staff.get(0), keys.get(0))),
                        new Approve(codec.sign(ledger.chainId(), approval, staff.get(1), keys.get(1)))))
                .join()
                .resultOrThrow();
        return ApprovalsContract.runsOf(id, steps);
    }

    @Test
    void aRevertNamesItsCallAndLeavesNothing() {
        assertThat(run("call notebook WritePage page=2 text=a + notebook WritePage page=2 text=b", Exit.REJECTED))
                .contains("call 2: PageTaken");

        assertThat(node.ledger().query(new Notebook.ReadPage(2)).join()).isEmpty();
    }

    @Test
    void aStrayPlusAndACallThatMustStandAloneAreExplained() {
        assertThat(run("call notebook WritePage page=3 text=a +", Exit.USAGE)).contains("between two calls");
        assertThat(run("propose + epoch", Exit.USAGE)).contains("between two calls");
        assertThat(run("call notebook WritePage page=3 text=a + registry CancelRelease name=x", Exit.USAGE))
                .contains("a separate transaction");
    }

    @Test
    void aProposalNamesTheFieldThatItsContractCannotRead() {
        String call = "call token Issue symbol=eur amount=1 to=" + account;
        String reason = "a symbol is an upper-case letter";

        assertThat(run(call, Exit.REJECTED)).contains(reason);
        assertThat(run("propose " + call, Exit.REJECTED)).contains(reason);
        assertThat(run("propose --dry-run epoch + " + call, Exit.REJECTED))
                .contains("token cannot read call 2", reason);
    }

    @Test
    void aProposalHasSeveralChangesAndShowsNoLimitInWords() {
        String grant = "call access GrantToGuest holder.role=payer holder.scope= holder.account=" + account;

        String preview = run("propose --dry-run " + grant + " terms.upTo=unlimited + delay 1h", Exit.OK);

        assertThat(preview).contains("maximum: no limit", "3600000").doesNotContain(Long.toString(Long.MAX_VALUE));
        LedgerGovernance governance = node.ledger().governance();
        var inJava = new AccessContract.GrantToGuest(
                new AccessContract.Holder("payer", account, ""), AccessContract.Terms.UNLIMITED);
        assertThat(governance
                        .preview(governance.proposal(inJava), Locale.forLanguageTag("nl"))
                        .join()
                        .toString())
                .contains("maximum: geen limiet", "upTo=geen limiet");
    }

    @Test
    void theNodeMakesTheDueCallsOfAContractThatIsReleasedLaterWithoutLendingItsAccount() {
        Ledger ledger = node.ledger();
        ledger.governance().release(node.settings().client(ledger), new Timer()).join();

        await().atMost(Duration.ofMinutes(2))
                .until(() -> ledger.state().schemas().containsKey("timer")
                        && run("query timer Ringer", Exit.OK).contains("contract:batch"));
    }
}
