package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.contract.members.QuotaRecords.SetQuota;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.projection.SqlProjection;

/** What one person, or one tenant's application, can take of the workers and of a database that others use too. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class KitSharesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int WORKERS = 88;
    private static final int WORKERS_FOR_A_PERSON = 16;
    private static final int PUBLIC_SLOTS_PER_ADDRESS = 12;
    private static final int CONNECTIONS_FOR_LISTS = 4;

    private static final int FAILED_FILINGS_OF_A_KEY = 20;

    /** If the custodian is slow to erase: until the key uses an eighth of the free part of the 160 slots for unknown keys. */
    private static final int UNREFERENCED_DEPOSITS_PER_KEY = 18;

    record Linger() implements Operation.Read<String> {}

    record Greet() implements Operation.Read<String> {}

    record LingerAtTill() implements Operation.Read<String> {}

    record Browse() implements Operation.Read<String> {}

    record ListSlowly() implements Operation.Read<List<String>> {}

    record Slip(String text) {}

    record FileSlip() implements Operation.Write<Boolean> {}

    /** Makes filings revert until the service rejects further ones, and returns their number. */
    record FileInVain() implements Operation.Write<Integer> {}

    /** Has the service send a large call that reverts. */
    record CallInVain() implements Operation.Write<Boolean> {}

    /** Keeps handlers until it is opened, and counts them. */
    private static final class Barrier {
        final CompletableFuture<String> opened = new CompletableFuture<>();
        final AtomicInteger arrived = new AtomicInteger();

        String pass() {
            arrived.incrementAndGet();
            return opened.join();
        }
    }

    private final Barrier inHandler = new Barrier();
    private final Barrier atTill = new Barrier();
    private final Barrier inList = new Barrier();
    private final AtomicInteger listsAskedFor = new AtomicInteger();
    private final Queue<Connection> connections = new ConcurrentLinkedQueue<>();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private KitFixture fixture;

    private final class Counter extends Application {
        @Override
        public String name() {
            return "counter";
        }

        @Override
        protected void define(Definition counter) {
            counter.read(Linger.class, Access.staff("officer"), (read, request) -> inHandler.pass());
            counter.read(Greet.class, Access.staff("officer"), (read, request) -> "hello");
            counter.read(LingerAtTill.class, Access.ANYONE, (read, request) -> atTill.pass());
            counter.read(Browse.class, Access.ANYONE, (read, request) -> "welcome");
            counter.keep(Kind.of(Slip.class));
            counter.write(FileSlip.class, Access.ANYONE, (write, request) -> tryToFile(request));
            counter.write(FileInVain.class, Access.ANYONE, (write, request) -> fileInVain(request));
            counter.write(CallInVain.class, Access.of(caller -> true), (write, request) -> callInVain(request));
            counter.read(ListSlowly.class, Access.ANYONE, (read, request) -> {
                listsAskedFor.incrementAndGet();
                return counter.kit().lists().select("select 1", row -> inList.pass());
            });
        }
    }

    private static boolean tryToFile(Clerk clerk, Call<?>... with) {
        try {
            clerk.file(Edit.create(new Slip("a bill")), with);
            return true;
        } catch (LedgerBusyException noCapacity) {
            return false;
        }
    }

    private static int fileInVain(WriteRequest request) {
        int reverts = 0;
        while (true) {
            try {
                tryToFile(request, new AdmitAccount("another town", request.caller()));
                return reverts;
            } catch (RevertedException expected) {
                reverts++;
            }
        }
    }

    private static boolean callInVain(WriteRequest request) {
        request.callTogether(Collections.nCopies(30, new AdmitAccount("x".repeat(60), request.caller())));
        return true;
    }

    @BeforeAll
    void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, Counter::new, "town")
                .database(place -> SqlProjection.into(
                                watched(SqlProjection.embedded(place).dataSource()))
                        .tenant("town"))
                .open(mandate -> mandate);
    }

    @AfterAll
    void close() {
        inHandler.opened.complete("");
        atTill.opened.complete("");
        inList.opened.complete("");
        callers.shutdownNow();
        fixture.close();
    }

    private DataSource watched(DataSource database) {
        Class<?>[] types = {DataSource.class};
        return (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, arguments) -> {
            Object result = method.invoke(database, arguments);
            if (result instanceof Connection connection) {
                connections.add(connection);
            }
            return result;
        });
    }

    private boolean hasNoConnection() {
        try {
            for (Connection connection : connections) {
                if (!connection.isClosed()) {
                    return false;
                }
            }
            return true;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void onePersonWithManyKeysLeavesWorkersToColleagues() throws Exception {
        ApplicationClient colleague = fixture.staff(0, "Anna", "officer");
        List<Future<String>> flood = new ArrayList<>();
        for (int keys = 0; keys * WORKERS_FOR_A_PERSON < WORKERS; keys++) {
            ApplicationClient key = fixture.staff(0, "Mallory", "officer");
            for (int call = 0; call < WORKERS_FOR_A_PERSON; call++) {
                flood.add(callers.submit(() -> key.call(new Linger())));
            }
        }
        KitFixture.await("the flood", () -> inHandler.arrived.get() >= WORKERS_FOR_A_PERSON);

        assertThat(callers.submit(() -> colleague.call(new Greet())))
                .succeedsWithin(TIMEOUT)
                .isEqualTo("hello");
        assertThat(inHandler.arrived).hasValue(WORKERS_FOR_A_PERSON);
        inHandler.opened.complete("done");
        for (Future<String> call : flood) {
            assertThat(call.get()).isEqualTo("done");
        }
    }

    @Test
    void admittedShopsLeaveWorkersToGuests() throws Exception {
        List<ApplicationClient> shops = List.of(fixture.nonMember(0), fixture.nonMember(0));
        fixture.decide(shops.stream()
                .<Call<?>>map(shop -> new AdmitAccount("town", shop.account()))
                .toList());
        List<Future<String>> flood = new ArrayList<>();
        for (ApplicationClient shop : shops) {
            for (int call = 0; call < PUBLIC_SLOTS_PER_ADDRESS / shops.size() + 1; call++) {
                flood.add(callers.submit(() -> shop.call(new LingerAtTill())));
            }
        }
        KitFixture.await("the shops", () -> atTill.arrived.get() == flood.size());

        assertThat(callers.submit(() -> fixture.nonMember(0).call(new Browse())))
                .succeedsWithin(TIMEOUT)
                .isEqualTo("welcome");
        atTill.opened.complete("done");
        for (Future<String> call : flood) {
            assertThat(call.get()).isEqualTo("done");
        }
    }

    @Test
    void aNonMemberWhoseFilingsRevertLeavesCapacityForOthers() {
        int reverts = fixture.nonMember(0).call(new FileInVain());

        assertThat(fixture.nonMember(0).call(new FileSlip()))
                .as("after %d reverts", reverts)
                .isTrue();
        assertThat(reverts).isBetween(UNREFERENCED_DEPOSITS_PER_KEY, FAILED_FILINGS_OF_A_KEY);
        KitFixture.await(
                "the holder to have all its room again",
                () -> fixture.ledger(0).attachments().usage().unnamed() == 0);
    }

    @Test
    void aKeyWhoseCallsRevertLeavesTheOrganisationItsQuota() {
        ApplicationClient hostile = fixture.nonMember(0);
        long used = fixture.ledger(0)
                .query(new QuotaOf(fixture.account(0, KitOptions.SERVICE)))
                .join()
                .get(0)
                .bytesUsed();
        fixture.decide(List.of(new SetQuota("town", Optional.of(new Quota(used + (2 << 20), Quota.MAX)))));
        try {
            assertThat(rejectionsOf(() -> hostile)).hasSizeGreaterThan(1).endsWith("TooMuchToday");
            assertThat(rejectionsOf(() -> fixture.nonMember(0))).as("new keys").endsWith("TooMuchToday");
            assertThat(hostile.call(new FileSlip())).as("another operation").isTrue();
        } finally {
            fixture.decide(List.of(new SetQuota("town", Optional.empty())));
        }
    }

    private static List<String> rejectionsOf(Supplier<ApplicationClient> caller) {
        List<String> reasons = new ArrayList<>();
        while (reasons.size() < 40 && !reasons.contains("TooMuchToday")) {
            reasons.add(catchThrowableOfType(
                            OperationRejectedException.class, () -> caller.get().call(new CallInVain()))
                    .getMessage());
        }
        return reasons;
    }

    @Test
    void listsTakeFewConnectionsAndAnIdleApplicationKeepsNone() throws Exception {
        ApplicationClient reader = fixture.staff(0, "Bram", "officer");
        List<Future<List<String>>> lists = new ArrayList<>();
        for (int list = 0; list < WORKERS_FOR_A_PERSON; list++) {
            lists.add(callers.submit(() -> reader.call(new ListSlowly())));
        }
        KitFixture.await(
                "the lists",
                () -> listsAskedFor.get() >= lists.size() && inList.arrived.get() >= CONNECTIONS_FOR_LISTS);

        int atOnce = inList.arrived.get();
        inList.opened.complete("row");
        for (Future<List<String>> list : lists) {
            assertThat(list.get()).containsExactly("row");
        }
        KitFixture.await("the last connection to close", this::hasNoConnection);
        assertThat(atOnce).isEqualTo(CONNECTIONS_FOR_LISTS);
    }
}
