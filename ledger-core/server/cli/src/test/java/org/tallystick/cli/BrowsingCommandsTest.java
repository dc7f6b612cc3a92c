package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.cli.internal.command.CommandTarget;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.projection.SqlProjection;
import org.tallystick.schema.FieldType;

/** Names of accounts and assets, and the {@code show} commands, on a node with a projection. */
@Timeout(300)
@Tag("slow")
class BrowsingCommandsTest {
    private static final PrivateKey BOB = PrivateKey.generate(new SecureRandom());
    private static final PrivateKey THIRD_PARTY = PrivateKey.generate(new SecureRandom());

    @TempDir
    private static Path directory;

    private static RunningNode node;
    private static AccountId own;

    /** Pays one unit from its own account to each recipient. */
    public static final class Payroll extends RecordContract {
        public record Line(Hash asset, AccountId to) {}

        public record Pay(@MaxItems(4) List<Line> lines) implements Call<Void> {}

        public Payroll() {
            super("payroll", 1);
            voidCall(Pay.class, (pay, context) -> {
                for (Line line : pay.lines()) {
                    context.call(new TokenContract.Transfer(line.asset(), line.to(), Amount.of(1)));
                }
            });
        }
    }

    @BeforeAll
    static void open() {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        directory.toString(),
                        Setting.LISTEN,
                        "127.0.0.1:0",
                        Setting.ADDRESS_BOOK,
                        "bob=" + idOf(BOB),
                        Setting.DEVELOPMENT,
                        "true"));
        Ledger ledger = settings.addServices(
                        settings.builder(List.of(new Payroll())), Optional.of(SqlProjection.embedded(directory)))
                .open();
        ledger.ready().join();
        node = new RunningNode(ledger, settings);
        own = settings.client(ledger).id();
    }

    @AfterAll
    static void close() {
        node.ledger().close();
    }

    private static AccountId idOf(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static String run(String commandLine, Exit expected) {
        return run(Optional.of(node), commandLine, expected);
    }

    private static String check(String proof) {
        return run(Optional.empty(), "check-proof --trust trusted.json " + proof, Exit.OK);
    }

    private static String run(Optional<CommandTarget> target, String commandLine, Exit expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, target)
                .execute(commandLine.split(" "));
        assertThat(code).as("%s", output).isEqualTo(expected.ordinal());
        return output.toString().strip();
    }

    private static String ok(String commandLine) {
        return run(commandLine, Exit.OK);
    }

    private static String idIn(String output) {
        return output.replaceFirst("(?s).*as transaction (\\w+).*", "$1");
    }

    /** Returns the asset's id once the projection has it. */
    private static Hash issue(PrivateKey issuer, String symbol) {
        node.ledger()
                .account(issuer)
                .call(new TokenContract.Issue(symbol, own, Amount.of(7)))
                .join();
        Projection projection = node.ledger().service(Projection.class).orElseThrow();
        await().atMost(Duration.ofMinutes(2)).until(() -> projection.lag().blocks() == 0);
        return TokenContract.assetId(idOf(issuer), symbol);
    }

    @Test
    void aTransferTakesNamesAndIsShownWithThemButNotInJson() {
        ok("call token Issue symbol=DEMO to=developer amount=100 + token Transfer asset=DEMO to=bob amount=1");
        String id = idIn(ok("call token Transfer asset=DEMO to=bob amount=5 memo=text:rent"));

        assertThat(ok("query token BalanceOf asset=DEMO account=bob")).isEqualTo("6 DEMO");
        assertThat(ok("history token assets DEMO")).contains("from developer", "\"issuer\":\"developer\"");
        assertThat(ok("show transaction " + id))
                .contains(
                        own + " (developer)",
                        "token.Transfer {\"asset\":\"DEMO@developer\",\"to\":\"bob\",\"amount\":\"5 DEMO\",\"memo\":\"text:rent\"}",
                        "succeeded",
                        "token.Transferred {");
        assertThat(ok("show transaction --json " + id))
                .contains(idOf(BOB).toString(), "\"memo\":\"72656e74\"", "SUCCEEDED")
                .doesNotContain("bob", "DEMO", "developer");
        assertThat(ok("show account bob")).contains("6 DEMO, issued by developer");
        assertThat(ok("show account developer")).contains(id + "  developer  token.Transfer  succeeded");
    }

    @Test
    void aSymbolNeverSelectsAmongSeveralAssetsOrAThirdPartysAsset() {
        Hash ofThirdParty = issue(THIRD_PARTY, "EUR");
        String balance = "query token BalanceOf account=developer asset=";
        assertThat(run(balance + "EUR", Exit.USAGE)).contains("no issuer that this node knows", ofThirdParty.toHex());

        Hash ofBob = issue(BOB, "EUR");
        assertThat(run("call token Burn amount=1 asset=EUR", Exit.USAGE))
                .contains("EUR is ambiguous", ofBob + "  EUR@bob", ofThirdParty + "  EUR@" + idOf(THIRD_PARTY));
        ok("call token Burn amount=1 asset=EUR@bob");
        assertThat(run("call token Burn amount=9 asset=EUR@bob", Exit.REJECTED))
                .contains("developer has 6 EUR, but needs 9 EUR. The asset is EUR@bob.");

        assertThat(ok(balance + ofBob)).isEqualTo("6 EUR");
        assertThat(ok(balance + "EUR@" + idOf(THIRD_PARTY))).isEqualTo("7 EUR");
        assertThat(run(balance + "EUR@developer", Exit.USAGE)).contains("developer has issued no asset EUR");
        assertThat(run(balance + "GBP", Exit.USAGE)).contains("asset: no account that this node knows", "GBP@ISSUER");
    }

    @Test
    void aFloodOfAssetsWithOneSymbolGivesAShortError() {
        IntStream.range(0, 15).forEach(unused -> issue(PrivateKey.generate(new SecureRandom()), "USD"));
        issue(BOB, "USD");

        assertThat(run("history token assets USD", Exit.USAGE))
                .contains("USD@bob")
                .hasLineCount(11);
    }

    @Test
    void namesWorkInsideListsAndNestedCallsAreShown() {
        ok("call token Issue symbol=PAY to=contract:payroll amount=9");

        String id = idIn(ok("call payroll Pay lines=[{\"asset\":\"PAY\",\"to\":\"bob\"}]"));

        assertThat(ok("show transaction " + id))
                .contains("Nested calls: payroll > token.Transfer", "\"from\":\"contract:payroll\",\"to\":\"bob\"");
        assertThat(ok("show transaction --json " + id)).contains("\"calls\":[{\"depth\":1,\"caller\":\"payroll\"");
        assertThat(run("call payroll Pay lines=[{\"asset\":\"PAY\",\"to\":\"rob\"}]", Exit.USAGE))
                .contains("lines: ", "no account has this name", "such as bob, developer");
    }

    @Test
    void allMissingFieldsAreNamedAndTheUsageOffersSymbols() {
        assertThat(run("call token Transfer asset=" + Hash.ZERO, Exit.USAGE))
                .contains("to and amount are missing; write Transfer asset=SYMBOL|ID to=ACCOUNT");
        assertThat(run("call token Transfer", Exit.USAGE)).contains("asset, to and amount are missing");
        assertThat(run("call token Transfer to=bob amount=1", Exit.USAGE)).contains("asset is missing");
    }

    @Test
    void anIdMayBeShortenedInShowAndMayStartWith0x() {
        String id = idIn(ok("call token Issue symbol=HEX to=0x" + own + " amount=3"));
        String transaction = ok("show transaction " + id);
        String block = ok("show block");
        String hash = block.replaceFirst("(?s).*Hash: +(\\w+).*", "$1");

        for (String form : List.of("0x" + id, id.substring(0, 8), id.substring(0, 9) + "…")) {
            assertThat(ok("show transaction " + form)).isEqualTo(transaction);
        }
        for (String form : List.of("0x" + hash, "0x" + hash.substring(0, 8), hash.substring(0, 8) + "...")) {
            assertThat(ok("show block " + form)).isEqualTo(block);
        }
        assertThat(ok("query token BalanceOf account=developer asset=0x" + TokenContract.assetId(own, "HEX")))
                .isEqualTo("3 HEX");
        assertThat(run("show transaction 000000000000", Exit.UNKNOWN)).contains("give the whole id");
        assertThat(run("show transaction " + id.substring(0, 7), Exit.USAGE)).contains("at least the first 8");
    }

    @Test
    void aShortenedIdNeverSelectsAmongSeveral() {
        List<Hash> twins = List.of(Hash.ZERO, Hash.fromHex("0".repeat(63) + "1"));

        assertThatThrownBy(() -> Ids.resolve("00000000", "block", node.ledger(), block -> twins.stream()))
                .hasMessageContaining("ambiguous");
    }

    @Test
    void aProofShowsValuesAsShowDoes() throws IOException {
        node.ledger().trust().save(directory.resolve("trusted.json"));
        ok("call token Issue symbol=PROOF to=developer amount=1");
        ok("prove paid.proof 0x" + idIn(ok("call token Transfer asset=PROOF to=bob amount=1 memo=text:rent")));
        String put = idIn(ok("call kv Put store=demo key=greeting content.text=hello"));
        ok("prove put.proof " + put);
        ok("kv prove demo greeting hello.proof");

        assertThat(check("paid.proof")).contains("\"memo\":\"text:rent\"").doesNotContain("72656e74");
        assertThat(check("put.proof"))
                .contains("with the result "
                        + ok("show transaction " + put).replaceFirst("(?s).*Result: +(\\S+).*", "$1"));
        assertThat(check("hello.proof"))
                .containsSubsequence(
                        "- After that block, the contract kv had this in its table \"entries\":",
                        "    key: {\"store\":\"demo\",\"key\":\"greeting\"}",
                        "    value: {",
                        "\"text\":\"hello\"");
    }

    @Test
    void bytesStateTheirNotation() {
        ok("call token Issue symbol=MEMO to=developer amount=9");
        String transfer = "call token Transfer asset=MEMO to=bob amount=1 memo=";

        assertThat(run(transfer + "cafe", Exit.USAGE))
                .contains("memo: ", "put text: before", "[memo=text:TEXT|hex:HEX]");
        assertThat(run(transfer + "hex:abc", Exit.USAGE)).contains("pairs of hexadecimal digits");
        assertThat(ok("show transaction " + idIn(ok(transfer + "hex:cafe")))).contains("\"memo\":\"cafe\"");
        assertThat(ok("show transaction " + idIn(ok(transfer + "text:\u001b[2J"))))
                .contains("\"memo\":\"1b5b324a\"");
    }

    @ParameterizedTest
    @EnumSource(FieldType.Basic.class)
    void noTypeIsRejectedInTheWordsOfTheJdk(FieldType.Basic type) {
        for (String text :
                List.of("", "hello", "abc", "1:2", "ed25519:x", "ed25519:xy:z", "9".repeat(41), "P9999999999999999D")) {
            try {
                ValueJson.parse(type, text);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageMatching("(expected|a public key) .*");
            }
        }
    }

    @Test
    void aRevertIsShownWithNamesAndABatchWithItsParts() {
        ok("call token Issue symbol=FEW to=developer amount=1");
        String call = "call kv Put store=s key=k content.text=\u001b[2J + token Transfer asset=FEW to=bob amount=2";
        String reason = "call 2: InsufficientBalance: developer has 1 FEW, but needs 2 FEW.";

        String failure = run(call, Exit.REJECTED);

        assertThat(failure).contains(reason);
        String shown = ok("show transaction " + idIn(failure));
        assertThat(shown).contains("Part 1:       kv.Put", "\\u001b[2J", "reverted: " + reason);
        assertThat(ok("show transaction --json " + idIn(failure)))
                .contains("\"message\":\"" + own, "\"revertedPart\":1");
        String height = shown.replaceFirst("(?s).*Block: +(\\d+).*", "$1");
        String block = ok("show block " + height);
        assertThat(block)
                .contains("Proposer:     developer", idIn(failure) + "  developer  kv.Put + token.Transfer  reverted");
        assertThat(ok("show block " + block.replaceFirst("(?s).*Hash: +(\\w+).*", "$1")))
                .isEqualTo(block);
    }

    @Test
    void aProposalKeepsIdsBesideNamesAndTheRoleIsListed() {
        String grant = "propose call access GrantToGuest holder.role=payer holder.account=bob terms.upTo=unlimited";

        assertThat(ok(grant + " holder.scope=north")).contains(idOf(BOB) + " (bob)");
        Projection projection = node.ledger().service(Projection.class).orElseThrow();
        await().atMost(Duration.ofMinutes(2)).until(() -> projection.lag().blocks() == 0);

        assertThat(ok("show account bob"))
                .contains("Roles:        payer for north")
                .doesNotContain("no longer");
        assertThat(ok("show account bob --json")).contains("\"name\":\"bob\"", "\"active\":true");
    }

    @Test
    void withoutAProjectionASymbolNeverSelectsAnotherPartysAsset(@TempDir Path home) {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        home.toString(),
                        Setting.LISTEN,
                        "127.0.0.1:0",
                        Setting.ADDRESS_BOOK,
                        "bob=" + idOf(BOB),
                        Setting.DEVELOPMENT,
                        "true"));
        try (Ledger ledger = settings.addServices(settings.builder(List.of(new Payroll())), Optional.empty())
                .open()) {
            ledger.ready().join();
            Optional<CommandTarget> plain = Optional.of(new RunningNode(ledger, settings));
            for (PrivateKey issuer : List.of(THIRD_PARTY, BOB)) {
                ledger.account(issuer)
                        .call(new TokenContract.Issue("EUR", idOf(BOB), Amount.of(7)))
                        .join();
            }
            run(plain, "call token Issue symbol=OWN to=bob amount=3", Exit.OK);
            String balance = "query token BalanceOf account=bob asset=";

            assertThat(run(plain, balance + "EUR", Exit.USAGE)).contains("projection", "EUR@bob");
            assertThat(run(plain, balance + "EUR@bob", Exit.OK)).isEqualTo("7 EUR");
            assertThat(run(plain, balance + "OWN", Exit.OK)).isEqualTo("3 OWN");
        }
    }

    @Test
    void anAccountsTransactionIsFoundHoweverOldItIs() {
        PrivateKey early = PrivateKey.generate(new SecureRandom());
        issue(early, "OLD");
        var thirdParty = node.ledger().account(THIRD_PARTY);
        for (int block = 0; block < 1_001; block++) {
            thirdParty
                    .call(new TokenContract.Issue("NEW", idOf(THIRD_PARTY), Amount.of(1)))
                    .join();
        }

        assertThat(ok("show account " + idOf(early))).contains("token.Issue").doesNotContain("not searched");
    }

    @Test
    void whatIsUnknownOrMalformedIsExplained() {
        assertThat(ok("show block")).contains("Block: ");
        assertThat(ok("show block 0")).contains("Transactions: 0");
        assertThat(run("show block 999999", Exit.UNKNOWN)).contains("not final on this node yet");
        assertThat(run("show block " + Hash.ZERO, Exit.UNKNOWN)).contains("no block with that hash");
        assertThat(run("show block first", Exit.USAGE)).contains("a block's height");
        assertThat(run("show transaction " + Hash.ZERO, Exit.UNKNOWN)).contains("knows no transaction");
        assertThat(run("show transaction abc", Exit.USAGE))
                .contains("64 hexadecimal digits")
                .doesNotContain("java.");
        assertThat(run("show account rob", Exit.USAGE)).contains("no account has this name");
    }

    @Test
    void aRoundOfTheDevnetsFeedIsBoundedAndEndsAtTheLastBlock() {
        long from = node.ledger().head().height() + 1;
        node.ledger()
                .account(THIRD_PARTY)
                .callInOrder(IntStream.range(0, 30)
                        .mapToObj(unused -> new TokenContract.Issue("LOAD", own, Amount.of(1)))
                        .toList())
                .join();

        assertThat(ok("show poll " + from)).hasLineCount(21).endsWith("more transactions; show block lists them.");
        assertThat(ok("show poll --json " + from))
                .contains("\"next\":\"" + (node.ledger().head().height() + 1) + "\"");
    }
}
