package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** Typed account ids that the ledger has never seen, on a node without a projection. */
@Timeout(300)
@Tag("slow")
class NewAccountOptionTest {
    private static final String FAR_FUTURE = " expiresAt=2999-01-01T00:00:00Z";
    private static final AccountId LISTED = newAccount();

    @TempDir
    private static Path directory;

    private static RunningNode node;
    private static AccountId own;

    public static final class Prizes extends RecordContract {
        public record Award(Map<String, List<AccountId>> winners) implements Call<Void> {}

        public Prizes() {
            super("prizes", 1);
            voidCall(Award.class, (award, context) -> {});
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
                        "listed=" + LISTED,
                        Setting.DEVELOPMENT,
                        "true"));
        List<Contract<?>> contracts = List.of(new Prizes());
        Ledger ledger = settings.builder(contracts).open();
        ledger.ready().join();
        node = new RunningNode(ledger, settings);
        own = settings.client(ledger).id();
        run("call token Issue symbol=EUR amount=1000 to=" + own, Exit.OK);
    }

    @AfterAll
    static void close() {
        node.ledger().close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "call token Transfer asset=EUR amount=1 to=ID",
                "call token Issue symbol=EUR amount=1 to=ID",
                "call token Approve asset=EUR amount=1 spender=ID" + FAR_FUTURE,
                "call token Issue symbol=EUR amount=1 to=listed + token Transfer asset=EUR amount=1 to=ID",
                "call prizes Award winners={\"gold\":[\"ID\"]}",
                "propose call token Issue symbol=GOV amount=1 to=ID",
                "log allow NAME ID",
                "log transfer NAME ID",
                "kv allow NAME ID",
                "kv transfer NAME ID",
                "kv transfer-key NAME key ID"
            })
    void anUnseenIdIsRefusedUntilItIsConfirmed(String template) {
        AccountId unseen = newAccount();
        String name = "n" + unseen.toString().substring(0, 8);
        run("log append " + name + " first", Exit.OK);
        run("kv put " + name + " key value", Exit.OK);
        String command = template.replace("NAME", name)
                .replace("ID", "0x" + unseen.toString().toUpperCase(Locale.ROOT));

        assertThat(run(command, Exit.REJECTED)).contains("never seen the account " + unseen, "add --new-account");
        assertThat(hasSeen(unseen)).isFalse();
        if (template.matches(
                "(log|kv) transfer .*")) { // the confirmed call reaches the ledger, which has a rule of its own
            assertThat(run(command + " --new-account", Exit.REJECTED)).contains("TransferNotAccepted");
        } else {
            run(command + " --new-account", Exit.OK);
        }
    }

    @Test
    void theHolderOfAnyAssetOrRoleIsSeen() {
        AccountId holder = newAccount();
        AccountId guest = newAccount();
        run("call token Issue symbol=CHF amount=1 --new-account to=" + holder, Exit.OK);
        run(
                "propose call access GrantToGuest holder.role=payer holder.scope= terms.upTo=0 holder.account=" + guest,
                Exit.OK);

        run(transferTo(holder), Exit.OK);
        run(transferTo(guest), Exit.OK);
    }

    @Test
    void anAccountThatHasSpentEverythingIsSeen() {
        PrivateKey key = PrivateKey.generate(new SecureRandom());
        AccountId spender = AccountCodec.idOf(key.publicKey());
        run(transferTo(spender) + " --new-account", Exit.OK);
        node.ledger()
                .account(key)
                .call(new TokenContract.Transfer(euro(), own, Amount.of(1)))
                .join();

        run(transferTo(spender), Exit.OK);
    }

    @Test
    void namedAccountsNeedNoConfirmation() {
        run(transferTo("listed"), Exit.OK);
        run(transferTo(new ContractId("prizes").account()), Exit.OK);
        assertThat(hasSeen(new ContractId("governance").account())).isTrue();
    }

    @Test
    void anAssetsIdIsNotAnAccount() {
        assertThat(run(transferTo(euro().toHex()) + " --json", Exit.REJECTED)).contains("UNKNOWN_ACCOUNT");
    }

    @Test
    void aRevocationNeedsNoConfirmationAndIntroducesNoAccount() {
        AccountId unseen = newAccount();
        run("log append audit first", Exit.OK);

        run("log revoke audit " + unseen, Exit.OK);
        run("call log SetWriter log=audit allowed=false account=" + unseen, Exit.OK);
        run("call token Approve asset=EUR amount=0 spender=" + unseen + FAR_FUTURE, Exit.OK);
        run("query token BalanceOf asset=EUR account=" + unseen, Exit.OK);

        run(transferTo(unseen), Exit.REJECTED);
        run("call token Approve asset=EUR amount=1 expected=0 spender=" + unseen + FAR_FUTURE, Exit.REJECTED);
    }

    @Test
    void theConfirmationDoesNotSendTokensToABuiltInContract() {
        assertThat(run(transferTo("contract:token") + " --new-account", Exit.REJECTED))
                .contains("contract:token is a built-in contract that cannot spend tokens");
    }

    @Test
    void aSpenderIsSeenAndItsAllowanceIsReplacedWithWhatTheRevertNames() {
        String approve = "call token Approve asset=EUR spender=" + newAccount() + FAR_FUTURE;
        run(approve + " amount=100 --new-account", Exit.OK);

        assertThat(run(approve + " amount=50", Exit.REJECTED)).contains("has 100 EUR left", "the field expected");
        run(approve + " amount=50 expected=100", Exit.OK);
    }

    private static AccountId newAccount() {
        return AccountCodec.idOf(PrivateKey.generate(new SecureRandom()).publicKey());
    }

    private static Hash euro() {
        return TokenContract.assetId(own, "EUR");
    }

    private static boolean hasSeen(AccountId account) {
        return node.ledger().state().hasSeen(account).join();
    }

    private static String transferTo(Object account) {
        return "call token Transfer asset=EUR amount=1 to=" + account;
    }

    private static String run(String commandLine, Exit expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(commandLine.split(" "));
        assertThat(code).as("%s", output).isEqualTo(expected.ordinal());
        return output.toString();
    }
}
