package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.OrganisationOf;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/** A new ledger has members, and its node admits the keys of its application. */
@Timeout(300)
@Tag("slow")
class ClosedByDefaultTest {
    @TempDir
    private Path directory;

    private final SecureRandom random = new SecureRandom();
    private Tallystick ledger;

    @AfterEach
    void close() {
        ledger.close();
    }

    private void open(Consumer<Genesis.Builder> customizer) {
        ledger = Tallystick.builder(directory).name("assen").genesis(customizer).open();
    }

    private void open() {
        open(genesis -> {});
    }

    private AccountClient newAccount() {
        return ledger.account(PrivateKey.generate(random));
    }

    @Test
    void aCustomizersParametersReplaceTheProtocolOnlyIfTheyNameOne() {
        open(genesis ->
                genesis.parameters(Parameters.DEFAULT.toBuilder().protocol(2).build()));

        assertThat(ledger.config().parameters().protocol()).isEqualTo(2);
    }

    @Test
    void moreOrganisationsThanOneProposalAdmitsBecomeGovernorsAtOnce(@TempDir Path others) {
        open();
        Path[] cards = Stream.of("breda", "cuijk", "delft", "emmen", "gouda", "hoorn", "leiden")
                .map(name -> {
                    try (Tallystick other =
                            Tallystick.builder(others.resolve(name)).name(name).open()) {
                        return other.card();
                    }
                })
                .toArray(Path[]::new);

        ledger.addGovernors(cards).join();

        assertThat(ledger.config().governance().orElseThrow().governors()).hasSize(8);
        assertThat(ledger.config().governance().orElseThrow().threshold()).isEqualTo(5);
    }

    private static TokenContract.Issue issue(AccountId account) {
        return new TokenContract.Issue("EUR", account, Amount.of(1));
    }

    private static CompletableFuture<?> write(AccountClient account) {
        return account.call(issue(account.id()));
    }

    private Optional<String> organisationOf(AccountClient account) {
        return ledger.query(new OrganisationOf(account.id())).join();
    }

    private void decide(Call<?>... calls) {
        ledger.account()
                .call(new GovernanceContract.Propose(ledger.governance().proposal(calls)))
                .join();
    }

    private static Holder gatekeeper(AccountClient account, String organisation) {
        return new Holder(MembersContract.GATEKEEPER, account.id(), organisation);
    }

    private AccountClient admitBreda() {
        AccountClient gatekeeper = newAccount();
        decide(
                new MembersContract.AdmitOrganisation("breda"),
                new AdmitAccount("breda", gatekeeper.id()),
                new AccessContract.Grant(gatekeeper(gatekeeper, "breda"), AccessContract.Terms.UNLIMITED));
        return gatekeeper;
    }

    /** Runs the command that the rejection of the account's write names. */
    private void runRemedy(AccountClient account, String cause) {
        Rejection rejection = account.callForOutcome(issue(account.id()))
                .join()
                .submitted()
                .refusal()
                .orElseThrow();
        assertThat(rejection.reason()).isEqualTo(Rejection.Reason.NOT_ADMITTED);
        assertThat(rejection.message()).contains(cause);
        String command = rejection
                .message()
                .replaceFirst(".*tallystick (call [^,]*).*", "$1")
                .replace("ORGANISATION", "assen");
        StringWriter output = new StringWriter();
        String[] arguments = Stream.concat(Stream.of("-d", directory.toString()), Stream.of(command.split(" ")))
                .toArray(String[]::new);
        assertThat(org.tallystick.cli.TallystickCli.run(output, output, arguments))
                .as(output::toString)
                .isZero();
    }

    @Test
    void customParametersKeepTheMembersAndTheProtocol() {
        open(genesis ->
                genesis.parameters(Parameters.DEFAULT.toBuilder().maxLanes(8).build()));
        assertThat(ledger.genesis().lists(MembersContract.ID)).isTrue();
        assertThat(ledger.genesis().openNetwork()).isFalse();
        assertThat(ledger.config().parameters().protocol()).isEqualTo(3);
    }

    @Test
    void anOpenNetworkHasNoMembers() {
        open(Genesis.Builder::openNetwork);
        assertThat(ledger.genesis().lists(MembersContract.ID)).isFalse();
        assertThat(ledger.config().parameters().protocol()).isEqualTo(3);
    }

    @Test
    void anEarlierProtocolHasNoMembers() {
        open(genesis -> genesis.protocol(2));
        assertThat(ledger.genesis().lists(MembersContract.ID)).isFalse();
        assertThat(ledger.config().parameters().protocol()).isEqualTo(2);
    }

    @Test
    void everyKindOfFirstWriteAdmitsItsKeyOnce() {
        open(Genesis.Builder::hybridNetwork);
        List<Function<AccountClient, CompletableFuture<?>>> writes = List.of(
                ClosedByDefaultTest::write,
                account -> account.withIdempotencyKey("first").call(issue(account.id())),
                account -> account.callInOrder(List.of(issue(account.id()), issue(account.id()))),
                account -> ledger.log("orders").as(account).append("3 lamps"),
                account -> ledger.keyValueStore("prices").as(account).put("lamp", "20"),
                account -> signIssue(account).thenCompose(ledger::submit));
        for (Function<AccountClient, CompletableFuture<?>> write : writes) {
            AccountClient account = newAccount();
            long before = ledger.head().height();
            assertThat(organisationOf(account)).isEmpty();
            write.apply(account).join();
            assertThat(organisationOf(account)).contains("assen");

            long admitted = ledger.head().height();
            write(account).join();
            assertThat(admitted).isGreaterThan(before + 1);
            assertThat(ledger.head().height()).isEqualTo(admitted + 1);
        }
    }

    private CompletableFuture<SignedTransaction> signIssue(AccountClient account) {
        return account.signTransaction(
                TokenContract.ID,
                ledger.state().codec(TokenContract.Issue.class).encode(issue(account.id())));
    }

    @Test
    void manyKeysWriteAtOnceAndShareTheirAdmissions() {
        open();
        List<AccountClient> accounts =
                Stream.generate(this::newAccount).limit(100).toList();
        accounts.stream()
                .flatMap(account -> Stream.of(write(account), write(account), write(account)))
                .toList()
                .forEach(CompletableFuture::join);

        long admissions = IntStream.range(0, ledger.config().parameters().maxLanes())
                .mapToLong(lane ->
                        ledger.state().nextSequence(ledger.account().id(), lane).join())
                .sum();
        assertThat(admissions).isLessThan(accounts.size());
        assertThat(accounts)
                .allSatisfy(account -> assertThat(organisationOf(account)).contains("assen"));
    }

    @Test
    void anAccountWithSeveralKeysChoosesItsOrganisationWithAllOfThem() {
        open();
        PrivateKey first = PrivateKey.generate(random);
        PrivateKey second = PrivateKey.generate(random);
        AccountClient breda = admitBreda();
        AccountClient single = ledger.account(first);
        breda.call(new AdmitAccount("breda", single.id())).join();
        List<PublicKey> keys =
                Stream.of(first.publicKey(), second.publicKey()).sorted().toList();
        single.call(new AccountsContract.ChangeKeys(new AccountsContract.Keys(keys, 2, List.of())))
                .join();
        breda.call(new RemoveAccount("breda", single.id())).join();

        assertThatThrownBy(write(single)::join).hasMessageContaining("WRONG_SIGNERS");
        assertThat(organisationOf(single)).isEmpty();
        write(ledger.account(single.id(), List.of(first, second))).join();
        assertThat(organisationOf(single)).contains("assen");
    }

    @Test
    void aRelayedTransactionAdmitsNobody() {
        open();
        PrivateKey key = PrivateKey.generate(random);
        AccountClient account = ledger.account(key);
        Transaction body = Transaction.builder(ledger.chainId(), account.id())
                .laneAndSequence(0, 0)
                .validUntil(ledger.now().plusSeconds(60))
                .call(
                        TokenContract.ID,
                        ledger.state().codec(TokenContract.Issue.class).encode(issue(account.id())))
                .build();

        SubmitResult result = ledger.relayForOutcome(TransactionCodec.sign(body, List.of(key)), "client")
                .join();

        assertThat(result.refusal().orElseThrow().reason()).isEqualTo(Rejection.Reason.NOT_ADMITTED);
        assertThat(organisationOf(account)).isEmpty();
    }

    @Test
    void anotherOrganisationsKeyIsUsedAsItIsAndItsRemovalBlocksNothing() {
        open();
        AccountClient breda = admitBreda();
        AccountClient account = newAccount();
        breda.call(new AdmitAccount("breda", account.id())).join();
        write(account).join();
        assertThat(organisationOf(account)).contains("breda");

        breda.call(new RemoveAccount("breda", account.id())).join();
        write(account).join();
        assertThat(organisationOf(account)).contains("assen");

        ledger.account().call(new RemoveAccount("assen", account.id())).join();
        assertThatThrownBy(breda.call(new AdmitAccount("breda", account.id()))::join)
                .as("the key has chosen assen")
                .hasMessageContaining("assen");
    }

    @Test
    void noOtherOrganisationCanHideARemovalByTheOwnOneOrByTheGovernors() {
        open();
        AccountClient breda = admitBreda();
        AccountClient byOwn = newAccount();
        AccountClient byGovernors = newAccount();
        ledger.account()
                .call(CallBatch.of(new AdmitAccount("assen", byOwn.id()), new RemoveAccount("assen", byOwn.id())))
                .join();
        decide(new RemoveAccount("breda", byGovernors.id()));

        for (AccountClient account : List.of(byOwn, byGovernors)) {
            breda.call(CallBatch.of(new AdmitAccount("breda", account.id()), new RemoveAccount("breda", account.id())))
                    .join();
            assertThatThrownBy(ledger.log("orders").as(account).append("3 lamps")::join)
                    .hasMessageContaining("have removed it");
            runRemedy(account, "have removed it");
            write(account).join();
        }
    }

    @Test
    void aNodeThatIsNoGatekeeperSaysSoAndStillSigns() {
        open();
        Holder role = gatekeeper(ledger.account(), "assen");
        decide(new AccessContract.Revoke(role));
        AccountClient account = newAccount();

        assertThatThrownBy(write(account)::join)
                .hasMessageContainingAll(
                        "NOT_ADMITTED", account.id().toString(), "no account with the role gatekeeper");
        SignedTransaction signed = signIssue(account).join();

        decide(new AccessContract.Grant(role, AccessContract.Terms.UNLIMITED));
        write(account).join();
        assertThat(ledger.submitForOutcome(signed).join()).isInstanceOf(SubmitResult.Final.class);
    }

    @Test
    void accountsAreAdmittedWhileBatchesArePaused() {
        open();
        AccountClient foreign = admitBreda();
        Instant tomorrow = ledger.now().truncatedTo(ChronoUnit.SECONDS).plus(1, ChronoUnit.DAYS);
        decide(new AccessContract.Stop(
                new AccessContract.Veto("batch", ""), new AccessContract.Halt("", "bug", tomorrow)));
        AccountClient own = newAccount();
        AccountClient remote = newAccount();

        write(own).join();
        ledger.admitWithReadAccess(remote.id()).join();

        assertThat(List.of(own, remote))
                .allMatch(account -> organisationOf(account).equals(Optional.of("assen")));
        ledger.query(new AccessContract.RequireRole(remote.id(), "local-reader", "assen", Amount.ZERO, ledger.now()))
                .join();
        ledger.account().call(new RemoveAccount("assen", own.id())).join();
        assertThatThrownBy(foreign.call(new AdmitAccount("breda", own.id()))::join)
                .as("the key's own choice was recorded too")
                .hasMessageContaining("OtherOrganisation");
    }
}
