package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.gateway.internal.TestRequests.outcome;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.internal.ManualRuntime;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.model.Genesis;

/** Against one closed network. Each test has accounts of its own, and decides when the workers run. */
@Timeout(120)
class ReaderAuthorizerTest {
    private static final AccessScope GRANTS = AccessScope.parse("contracts/grants");
    private static final PrivateKey CLERK = Town.key(20);
    private static final PrivateKey STOPPER = Town.key(21);
    private static final PrivateKey TEMPORARY = Town.key(22);
    private static final PrivateKey NAMED = Town.key(30);
    private static final PrivateKey NON_MEMBER = Town.key(31);
    private static final PrivateKey GUEST = Town.key(32);

    private static Ledger ledger;

    private final ManualRuntime runtime = new ManualRuntime();
    private final ReaderAuthorizer readers = new ReaderAuthorizer(
            ledger,
            LocalReaders.of(Town.id(NAMED)),
            Set.of(AccessScope.CLIENT),
            runtime,
            new WorkBudgets(100, runtime::nanoTime),
            CacheShares.ofDedicatedPort(),
            SignatureProvider.PORTABLE.verifier());

    @BeforeAll
    static void createNetwork(@TempDir Path directory) {
        ledger = Town.node(directory, Genesis.Builder::closedNetwork).open();
        Town.decide(
                ledger,
                new MembersContract.AdmitOrganisation("delft"),
                new MembersContract.AdmitAccount("delft", Town.id(CLERK)),
                new MembersContract.AdmitAccount("delft", Town.id(STOPPER)),
                new MembersContract.AdmitAccount("delft", Town.id(TEMPORARY)),
                new AccessContract.Grant(readerOfGrants(CLERK), AccessContract.Terms.UNLIMITED),
                new AccessContract.Grant(readerOfGrants(TEMPORARY), AccessContract.Terms.UNLIMITED),
                new AccessContract.GrantToGuest(readerOfGrants(GUEST), AccessContract.Terms.UNLIMITED),
                new AccessContract.Grant(
                        new AccessContract.Holder(AccessContract.STOPPER, Town.id(STOPPER), "delft"),
                        AccessContract.Terms.UNLIMITED));
    }

    @AfterAll
    static void closeNetwork() {
        ledger.close();
    }

    private static AccessContract.Holder readerOfGrants(PrivateKey key) {
        return new AccessContract.Holder(HttpGateway.ROLE, Town.id(key), GRANTS.path());
    }

    private static GatewayRequest signedBy(PrivateKey key) {
        Instant until = ledger.now().plus(Duration.ofMinutes(9));
        String token = AccessToken.sign(ledger.chainId(), TestRequests.GATEWAY, Town.id(key), until, key)
                .token();
        return TestRequests.head("GET", "/", Map.of("authorization", "Bearer " + token));
    }

    private CompletableFuture<AuthorizedRequest> begin(GatewayRequest head, AccessScope scope) {
        return readers.authorize(head, new RequestProgress(head.address()), scope);
    }

    private CompletableFuture<AuthorizedRequest> authorize(GatewayRequest head, AccessScope scope) {
        CompletableFuture<AuthorizedRequest> result = begin(head, scope);
        runtime.runTasks();
        return result;
    }

    private GatewayPayer payerOf(PrivateKey key, AccessScope scope) {
        return authorize(signedBy(key), scope).join().payer();
    }

    @Test
    void withoutAStatementOnlyAPublicScopeIsOpenAndHasNoReader() {
        assertThat(authorize(TestRequests.get("/"), AccessScope.CLIENT).join().reader())
                .isEmpty();
        assertThat(outcome(authorize(TestRequests.get("/"), GRANTS))).isEqualTo("401 NO_STATEMENT");
    }

    @Test
    void aBadStatementIsRejectedEvenInAPublicScope() {
        GatewayRequest head = TestRequests.head("GET", "/", Map.of("authorization", "Bearer nonsense"));

        assertThat(outcome(authorize(head, AccessScope.CLIENT))).isEqualTo("401 MALFORMED");
    }

    @Test
    void eachKindOfAccountPaysInItsOwnTierAndGroup() {
        AccessScope open = AccessScope.CLIENT;

        assertThat(payerOf(Town.FOUNDATION, open))
                .isEqualTo(GatewayPayer.alone(Tier.RESERVED, Town.id(Town.FOUNDATION)));
        assertThat(payerOf(STOPPER, open)).isEqualTo(GatewayPayer.of(Tier.RESERVED, "delft", Town.id(STOPPER)));
        assertThat(payerOf(CLERK, open)).isEqualTo(GatewayPayer.of(Tier.MEMBER, "delft", Town.id(CLERK)));
        assertThat(payerOf(NAMED, open)).isEqualTo(GatewayPayer.alone(Tier.MEMBER, Town.id(NAMED)));
        assertThat(payerOf(GUEST, GRANTS).tier()).isEqualTo(Tier.MEMBER);
        assertThat(payerOf(NON_MEMBER, open))
                .as("an account that costs nothing to make")
                .isEqualTo(TestRequests.CLIENT);
    }

    @Test
    void aNonMemberIsDetectedWithoutAWorkerEvenWhenImpersonatingAMember() {
        assertThat(readers.mayKnow(statementOf(CLERK, CLERK), AccessScope.ALL)).isTrue();
        assertThat(readers.mayKnow(statementOf(GUEST, GUEST), GRANTS)).isTrue();
        assertThat(readers.mayKnow(statementOf(NON_MEMBER, NON_MEMBER), GRANTS)).isFalse();
        assertThat(readers.mayKnow(statementOf(CLERK, NON_MEMBER), GRANTS)).isFalse();
        assertThat(runtime.waitingExecutors()).isEmpty();
    }

    private static AccessToken statementOf(PrivateKey account, PrivateKey signer) {
        Instant until = ledger.now().plus(Duration.ofMinutes(9));
        return AccessToken.sign(ledger.chainId(), TestRequests.GATEWAY, Town.id(account), until, signer);
    }

    @Test
    void aMemberWithoutTheRoleIsRejectedAtItsOwnCost() {
        RequestProgress progress = new RequestProgress(TestRequests.CLIENT);

        CompletableFuture<AuthorizedRequest> result = readers.authorize(signedBy(CLERK), progress, AccessScope.ALL);
        runtime.runTasks();

        assertThat(outcome(result)).isEqualTo("403 MissingRole");
        assertThat(progress.payer()).isEqualTo(GatewayPayer.of(Tier.MEMBER, "delft", Town.id(CLERK)));
    }

    @Test
    void aDecisionLastsForASecondUnlessARoleChanges() {
        GatewayRequest head = signedBy(TEMPORARY);
        assertThat(outcome(authorize(head, GRANTS))).isEqualTo("ok");
        Town.call(ledger, Town.grant(1, 1, "a block that changes no permission"));

        runtime.advance(Duration.ofSeconds(1));
        assertThat(outcome(begin(head, GRANTS))).as("without a worker").isEqualTo("ok");

        runtime.advance(Duration.ofMillis(1));
        assertThat(begin(head, GRANTS)).isNotDone();
        runtime.runTasks();

        Town.decide(ledger, new AccessContract.Revoke(readerOfGrants(TEMPORARY)));
        assertThat(outcome(authorize(head, GRANTS))).isEqualTo("403 MissingRole");
    }

    @Test
    void knownReadersDoNotWaitOnTheThreadOfAnonymousClients() {
        GatewayRequest ofClerk = signedBy(CLERK);
        GatewayRequest ofNonMember = signedBy(NON_MEMBER);
        begin(ofClerk, GRANTS);
        begin(ofNonMember, GRANTS);
        assertThat(runtime.waitingExecutors()).containsExactly("sign-ins");
        runtime.runTasks();
        runtime.advance(Duration.ofSeconds(2));

        begin(ofClerk, GRANTS);
        assertThat(runtime.waitingExecutors()).containsExactly("readers");
        begin(ofNonMember, GRANTS);
        assertThat(runtime.waitingExecutors()).containsExactly("readers", "sign-ins");
    }

    @Test
    void aSessionAtOneAddressOfTheGatewayDoesNotCountAtAnother() {
        GatewayRequest head = signedBy(CLERK);
        List<URI> other = List.of(URI.create("https://other.example"));
        assertThat(outcome(authorize(head, GRANTS))).isEqualTo("ok");

        GatewayRequest replayed = GatewayRequest.of("GET", "/", head.headers(), other, head.address());

        assertThat(outcome(authorize(replayed, GRANTS))).isEqualTo("401 BAD_SIGNATURE");
    }
}
