package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerState;
import org.tallystick.application.Access;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.internal.ApplicationDefinition.RegisteredOperation;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.approvals.ApprovalsContract.PersonOf;
import org.tallystick.contract.governance.GovernanceContract.Withdraw;
import org.tallystick.contract.members.MembersContract.OrganisationOf;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.WebApplication.SignedInCaller;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeApplication;
import org.tallystick.testkit.Allocation;

/** Access checks and worker slots of non-staff callers, on a scripted ledger. A handler keeps its slot during a nested call. */
class OperationDispatcherTest {

    private static final Access ALL = Access.of(caller -> true);
    private static final PrivateKey KEY = PrivateKey.fromSeed(Hash.ZERO.toArray());
    private static final AccountId GUEST = AccountCodec.idOf(KEY.publicKey());
    private static final AccountId FORMER_OFFICER = shop(99);
    private static final Genesis GENESIS = Genesis.builder("test", "bft", Instant.EPOCH)
            .validator(new Validator(
                    "town", PrivateKey.generate(new SecureRandom()).publicKey(), new NodeId(KEY.publicKey())))
            .governance(new Governance(
                    List.of(new Governor(
                            "town",
                            GUEST,
                            PrivateKey.generate(new SecureRandom()).publicKey())),
                    1,
                    1))
            .closedNetwork()
            .build();

    /** Each takes half of the remaining slots. */
    private static final List<Integer> SLOTS_OF_SIX_SHOPS = List.of(16, 8, 4, 2, 1, 1);

    private static final int SLOTS_PER_ADDRESS = 12;

    record Browse() implements Operation.Read<String> {}

    record Complain() implements Operation.Write<String> {}

    private final Queue<Runnable> workers = new ArrayDeque<>();
    private final List<String> served = new ArrayList<>();
    private final List<Object> sent = new ArrayList<>();
    private final List<AccountId> enrolled = new ArrayList<>(List.of(FORMER_OFFICER));
    private Health health = Health.of(Health.State.RUNNING);
    private final RunningKit kit = kit();
    private final OperationDispatcher dispatcher =
            new OperationDispatcher(kit, caller -> false, caller -> false, workers::add);

    private static <T> T stub(Class<T> type, Map<String, Function<Object[], Object>> methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, given) -> methods.get(method.getName()).apply(given)));
    }

    /** All accounts but the guest and the former officer are admitted, none is staff, and the ledger takes no transaction. */
    private RunningKit kit() {
        LedgerState state = stub(
                LedgerState.class,
                Map.of(
                        "keys", given -> CompletableFuture.completedFuture(Optional.empty()),
                        "queryBlocking",
                                given -> given[0] instanceof PersonOf key && enrolled.contains(key.account())
                                        ? Optional.of(Hash.ZERO)
                                        : given[0] instanceof QuotaOf
                                                ? List.of()
                                                : Optional.of("town")
                                                        .filter(town -> given[0] instanceof OrganisationOf asked
                                                                && !List.of(GUEST, FORMER_OFFICER)
                                                                        .contains(asked.account()))));
        AccountClient rejecting = stub(AccountClient.class, Map.of("callForOutcome", given -> {
            sent.addAll(((CallBatch) given[0]).calls());
            throw new LedgerBusyException("no room for an entry");
        }));
        AccountClient full = stub(AccountClient.class, Map.of("withValidity", given -> rejecting));
        ServiceAccount link = new ServiceAccount(
                "town", stub(NodeApplication.Values.class, Map.of("signer", given -> KEY, "text", given -> "")));
        link.start(stub(
                Ledger.class,
                Map.of(
                        "health", given -> health,
                        "genesis", given -> GENESIS,
                        "chainId", given -> Hash.ZERO,
                        "now", given -> Instant.EPOCH,
                        "hostTime", given -> Instant.EPOCH,
                        "account", given -> full,
                        "state", given -> state)));
        return new RunningKit(link, "town", () -> null, new ProjectedSqlTables(link, null, null));
    }

    private static AccountId shop(int number) {
        return new AccountId(Hash.ofWords(number, 0, 0, 0));
    }

    private CompletableFuture<Bytes> read(AccountId caller, Access access, String json, Supplier<Object> handler) {
        RegisteredOperation operation =
                new RegisteredOperation(Browse.class, false, access, (asked, request) -> handler.get());
        return dispatcher.dispatch(operation, new SignedInCaller(caller, List.of("address")), Bytes.utf8(json));
    }

    private CompletableFuture<Bytes> browse(AccountId caller, String name) {
        return read(caller, ALL, "{}", () -> served.add(name));
    }

    private void whileSixShopsHoldAllSlots(Runnable meanwhile) {
        holding(
                IntStream.range(0, SLOTS_OF_SIX_SHOPS.size())
                        .boxed()
                        .flatMap(shop -> Collections.nCopies(SLOTS_OF_SIX_SHOPS.get(shop), shop(shop)).stream())
                        .toList(),
                meanwhile);
    }

    private void holding(List<AccountId> callers, Runnable meanwhile) {
        if (callers.isEmpty()) {
            meanwhile.run();
            return;
        }
        assertThat(read(callers.get(0), ALL, "{}", () -> {
                    holding(callers.subList(1, callers.size()), meanwhile);
                    return "held";
                }))
                .isCompleted();
    }

    private void runWorkers() {
        while (!workers.isEmpty()) {
            workers.remove().run();
        }
    }

    @Test
    void aLowUsageShopIsServedWhenSixOthersHoldAllSlots() {
        List<CompletableFuture<Bytes>> responses = new ArrayList<>();

        whileSixShopsHoldAllSlots(() -> {
            responses.add(browse(shop(7), "first"));
            responses.add(browse(shop(8), "second"));
            assertThatThrownBy(() -> browse(shop(5), "flooder")).isInstanceOf(LedgerBusyException.class);
            assertThat(browse(GUEST, "guest")).isCompleted();
        });
        runWorkers();

        assertThat(served).containsExactly("guest", "first", "second");
        assertThat(responses).allMatch(response -> response.getNow(Bytes.EMPTY).equals(Bytes.utf8("true")));
    }

    @Test
    void aNodeThatIsNotInStepRunsNoHandlerAlsoForARequestThatHasWaited() {
        List<CompletableFuture<Bytes>> responses = new ArrayList<>();
        whileSixShopsHoldAllSlots(() -> responses.add(browse(shop(7), "waited")));

        health = Health.of(Health.State.CLOSED);
        runWorkers();

        assertThatThrownBy(() -> browse(GUEST, "guest")).isInstanceOf(LedgerBusyException.class);
        assertThatThrownBy(() -> responses.get(0).getNow(Bytes.EMPTY)).hasCauseInstanceOf(LedgerBusyException.class);
        assertThat(served).isEmpty();
    }

    @Test
    void theRuleIsCheckedBeforeTheRequestIsParsed() {
        assertThatThrownBy(() -> read(GUEST, Access.of(caller -> false), "[", () -> ""))
                .hasMessage("NotAllowed");
        assertThatThrownBy(() -> read(GUEST, ALL, "[", () -> "")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void unknownAndKnownCallersHaveTheirRateLimits() {
        for (Access once : List.of(Access.anyone(10), ALL.rateLimitPerKey(1))) {
            assertThat(read(GUEST, once, "{}", () -> "")).isCompleted();
            assertThatThrownBy(() -> read(GUEST, once, "{}", () -> "")).isInstanceOf(LedgerBusyException.class);
        }
    }

    @Test
    void oneAddressGetsHalfOfTheCallsThatMayRunConcurrently() {
        Access two = ALL.maxConcurrent(2);

        assertThatThrownBy(() -> read(GUEST, two, "{}", () -> read(shop(1), two, "{}", () -> "")))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(read(GUEST, two, "{}", () -> "")).isCompleted();
    }

    @Test
    void aLongPollHoldsNoSlot() {
        CompletableFuture<String> later = new CompletableFuture<>();
        List<CompletableFuture<Bytes>> polls = IntStream.range(0, OperationDispatcher.WORKERS)
                .mapToObj(poll -> read(shop(1), ALL, "{}", () -> later))
                .toList();

        later.complete("paid");

        assertThat(polls).allMatch(poll -> poll.getNow(Bytes.EMPTY).equals(Bytes.utf8("\"paid\"")));
    }

    @Test
    void theMessageOfAHandlersFaultReachesNoCaller() {
        assertThatThrownBy(() -> read(GUEST, ALL, "{}", () -> {
                    throw new IllegalStateException("Zoë");
                }))
                .hasMessage("Browse has failed");
    }

    private CompletableFuture<Bytes> complain(Access access, Instant validUntil, PrivateKey signer) {
        return complain(access, validUntil, signer, request -> served.add("complaint"));
    }

    private CompletableFuture<Bytes> complain(
            Access access, Instant validUntil, PrivateKey signer, Function<WriteRequest, Object> handler) {
        SignedWrite unsigned = new SignedWrite("{}", Hash.ZERO, 1, validUntil, List.of());
        Signed<Intent> signed =
                new DossierContract().codec().sign(Hash.ZERO, unsigned.intent("town", "Complain"), GUEST, signer);
        SignedWrite write = new SignedWrite("{}", Hash.ZERO, 1, validUntil, signed.signatures());
        RegisteredOperation operation = new RegisteredOperation(
                Complain.class, true, access, (asked, request) -> handler.apply((WriteRequest) request));
        return dispatcher.dispatch(
                operation, new SignedInCaller(GUEST, List.of("address")), Bytes.utf8(TypedJson.write(write)));
    }

    @Test
    void aWriteNeedsItsCallersSignatureInTime() {
        PrivateKey other = PrivateKey.generate(new SecureRandom());

        assertThatThrownBy(() -> complain(ALL, Instant.EPOCH, other)).hasMessage("WrongSignature");
        assertThatThrownBy(() -> complain(ALL, Instant.EPOCH.plusSeconds(3_600), KEY))
                .hasMessage("RequestExpired");
        assertThat(served).isEmpty();
    }

    @Test
    void aRetriedWriteGetsTheFirstResponseAfterThePermissionIsLost() {
        Bytes first = complain(ALL, Instant.EPOCH, KEY).join();

        assertThat(complain(Access.of(caller -> false), Instant.EPOCH, KEY)).isCompletedWithValue(first);
        assertThat(served).containsExactly("complaint");
    }

    @Test
    void nonMembersAndAdmittedAccountsHaveSeparateSlots() {
        holding(Collections.nCopies(SLOTS_PER_ADDRESS, GUEST), () -> {
            assertThatThrownBy(() -> browse(GUEST, "guest")).isInstanceOf(LedgerBusyException.class);
            whileSixShopsHoldAllSlots(() -> served.add("all shops"));
        });

        assertThat(served).containsExactly("all shops");
    }

    @Test
    void anEnrolledKeyWithoutARoleHasOnlyPublicSlots() {
        holding(
                Collections.nCopies(SLOTS_PER_ADDRESS, FORMER_OFFICER),
                () -> assertThatThrownBy(() -> browse(FORMER_OFFICER, "one more"))
                        .isInstanceOf(LedgerBusyException.class));
    }

    @Test
    void aKeyThatIsEnrolledWhileItsRequestWaitsSeesNoDossierWithoutAnEntry() {
        Access staff = Access.of(enrolled::contains);
        List<CompletableFuture<Bytes>> responses = new ArrayList<>();
        whileSixShopsHoldAllSlots(() -> responses.add(read(shop(7), staff, "{}", () -> {
            kit.seen().recordRead(Hash.ZERO);
            return "private";
        })));

        enrolled.add(shop(7));
        runWorkers();

        assertThatThrownBy(() -> responses.get(0).getNow(Bytes.EMPTY)).hasMessageContaining("no room for an entry");
    }

    @Test
    void aKeyThatIsEnrolledJustBeforeTheRuleIsCheckedWritesNothingWithoutAnEntry() {
        assertThatThrownBy(() ->
                        complain(Access.of(enrolled::add), Instant.EPOCH, KEY).join())
                .hasMessageContaining("no room for an entry");
    }

    @Test
    void aKeyThatIsEnrolledWhileItsHandlerRunsCausesNoCallWithoutAnEntry() {
        Function<WriteRequest, Object> asOfficer = request -> {
            enrolled.add(GUEST);
            return request.call(new Withdraw());
        };

        assertThatThrownBy(() -> complain(ALL, Instant.EPOCH, KEY, asOfficer).join())
                .hasMessageContaining("no room for an entry");
        assertThat(sent).hasExactlyElementsOfTypes(DossierContract.EnterWrite.class, Withdraw.class);
    }

    @Test
    void anAttackersTinyValuesDoNotFillTheMemory() {
        Bytes json = Bytes.utf8("[" + "[[[[0]]]],".repeat(300_000) + "0]");
        RegisteredOperation forbidden =
                new RegisteredOperation(Complain.class, true, Access.of(caller -> false), (asked, request) -> "");
        SignedInCaller nonMember = new SignedInCaller(GUEST, List.of("address"));

        long allocated =
                Allocation.during(() -> assertThatThrownBy(() -> dispatcher.dispatch(forbidden, nonMember, json))
                        .isInstanceOf(IllegalArgumentException.class));

        assertThat(allocated).isLessThan(10L * json.size());
    }

    @Test
    void aSequentialHandlerWaitsForItsPredecessorAndDelaysNoOther() throws InterruptedException {
        Access heavy = ALL.sequential();
        Thread second = new Thread(() -> read(shop(2), heavy, "{}", () -> served.add("second")));

        read(shop(1), heavy, "{}", () -> {
            second.start();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> second.getState() == Thread.State.WAITING || !second.isAlive());
            browse(shop(3), "light");
            return served.add("first");
        });
        second.join();

        assertThat(served).containsExactly("light", "first", "second");
    }
}
