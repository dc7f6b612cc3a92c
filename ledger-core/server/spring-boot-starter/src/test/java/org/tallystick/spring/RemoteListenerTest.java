package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.spring.Hosts.awaitNotes;
import static org.tallystick.spring.Hosts.ring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.model.Hash;
import org.tallystick.spring.RestoredLedgerTest.Clerk;
import org.tallystick.spring.RestoredLedgerTest.TidyClerk;

/** Listeners of an application that reaches the ledger through a gateway. */
@Timeout(300)
@Tag("slow")
class RemoteListenerTest {
    @TempDir
    private Path directory;

    private DataSource database;
    private JdbcTemplate sql;

    record FailingClerk(JdbcTemplate sql, AtomicBoolean isBroken) {
        @LedgerEventListener("failing")
        void note(Bell.Rung rung) {
            sql.update("insert into notes values (?)", rung.number());
            if (rung.number() == 2 && isBroken.get()) {
                throw new IllegalStateException("broken");
            }
        }
    }

    @BeforeEach
    void createDatabase() {
        database = Hosts.h2(directory, "own");
        sql = new JdbcTemplate(database);
    }

    private ApplicationContextRunner service(ApplicationContext node) {
        return Hosts.clientOf(node, directory)
                .withBean(DataSource.class, () -> database)
                .withBean(JdbcTemplate.class, database);
    }

    private static void awaitThat(Callable<Boolean> condition) {
        await().atMost(Hosts.TIMEOUT).ignoreExceptions().until(condition);
    }

    private static void awaitProblem(ApplicationContext service, String listener, String text) {
        awaitThat(() ->
                service.getBean(LedgerListeners.class).failing().get(listener).contains(text));
    }

    @Test
    void twoInstancesAndARestartHandleEachEventOnce() {
        Hosts.withGateway(directory).run(node -> {
            ApplicationContextRunner service = service(node).withBean(Clerk.class);
            ring(node, 1);
            service.run(one -> service.run(other -> {
                ring(one, 2, 3);
                ring(other, 4);
                awaitNotes(database, 1L, 2L, 3L, 4L);
            }));
            node.getBean(AccountClient.class) // more than the queue holds, and many in one block
                    .callInOrder(LongStream.rangeClosed(5, 60)
                            .mapToObj(Bell.Ring::new)
                            .toList())
                    .join();

            service.run(restarted ->
                    awaitNotes(database, LongStream.rangeClosed(1, 60).boxed().toArray(Long[]::new)));
        });
    }

    @Test
    void aFailureIsRolledBackReportedAndRetried() {
        AtomicBoolean isBroken = new AtomicBoolean(true);
        MeterRegistry meters = new SimpleMeterRegistry();
        Hosts.withGateway(directory)
                .run(node -> service(node)
                        .withBean(FailingClerk.class, sql, isBroken)
                        .withBean(MeterRegistry.class, () -> meters)
                        .run(service -> {
                            ring(service, 1, 2, 3);
                            awaitThat(() -> meters.get("tallystick.listeners.failing")
                                            .gauge()
                                            .value()
                                    == 1);
                            awaitNotes(database, 1L);

                            isBroken.set(false);

                            awaitNotes(database, 1L, 2L, 3L);
                            awaitThat(() -> service.getBean(LedgerListeners.class)
                                    .failing()
                                    .isEmpty());
                        }));
    }

    @Test
    void aListenerThatHasHandledALostEventIsResetIfItCanBeAndElseWaits() {
        Hosts.withGateway(directory).run(node -> {
            ApplicationContextRunner service =
                    service(node).withBean(Clerk.class).withBean(TidyClerk.class);
            ring(node, 1);
            service.run(first -> awaitNotes(database, -1L, 1L));
            sql.update("insert into notes values (-9), (9)");
            sql.update("update listener_positions set block_hash = ?", Hash.ZERO.toHex());
            ring(node, 2);

            service.run(restarted -> {
                awaitProblem(restarted, "clerk", "the ledger has lost block");
                awaitNotes(database, -2L, -1L, 1L, 9L);

                sql.execute(
                        "delete from notes where number > 0; delete from listener_positions where listener = 'clerk'");
                awaitNotes(database, -2L, -1L, 1L, 2L);
            });
        });
    }

    @Test
    void lostBlocksWithoutAnEventNeitherResetNorSkipAnything() {
        Hosts.withGateway(directory).run(node -> {
            ApplicationContextRunner service = service(node).withBean(Clerk.class);
            String mark = "update listener_positions set scanned_height = ?, scanned_hash = ?";
            ring(node, 1);
            service.run(first -> awaitNotes(database, 1L));

            ring(node, 2);
            sql.update(mark, node.getBean(Ledger.class).head().height(), Hash.ZERO.toHex());
            service.run(onAnotherBranch -> awaitNotes(database, 1L, 2L));

            ring(node, 3);
            sql.update(mark, 1_000, Hash.ZERO.toHex());
            service.run(beyondTheHead -> awaitNotes(database, 1L, 2L, 3L));
        });
    }

    @Test
    void aQuietListenerStaysAheadOfPruningAndOneThatWasStoppedIsReported() {
        Hosts.withGateway(directory)
                .withPropertyValues("tallystick.keep-blocks=256")
                .run(node -> {
                    Ledger ledger = node.getBean(Ledger.class);
                    ApplicationContextRunner quiet = service(node).withBean(Clerk.class);
                    ApplicationContextRunner both = quiet.withBean(TidyClerk.class);
                    ring(node, 1);
                    both.run(first -> awaitNotes(database, -1L, 1L));
                    long lastEvent = ledger.head().height();
                    quiet.run(running -> {
                        String mark = "select scanned_height from listener_positions where listener = 'clerk'";
                        while (ledger.chain().firstRetained() <= lastEvent + 1) {
                            for (int i = 0; i < 100; i++) { // too few for pruning to overtake a slow listener
                                ledger.log("other")
                                        .as(node.getBean(AccountClient.class))
                                        .append("no event of the bell")
                                        .join();
                            }
                            awaitThat(() -> sql.queryForObject(mark, Long.class)
                                    > ledger.head().height() - 100);
                        }
                    });
                    ring(node, 2);

                    both.run(restarted -> {
                        awaitProblem(restarted, "tidy", "delete its row in listener_positions");
                        awaitNotes(database, -1L, 1L, 2L);
                        assertThat(restarted.getBean(LedgerListeners.class).failing())
                                .containsOnlyKeys("tidy");

                        sql.update("delete from listener_positions where listener = 'tidy'");
                        awaitNotes(database, -2L, -1L, 1L, 2L);
                    });
                });
    }
}
