package org.tallystick.spring;

import static org.tallystick.spring.Hosts.awaitHealth;
import static org.tallystick.spring.Hosts.awaitNotes;
import static org.tallystick.spring.Hosts.ring;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** Listeners whose database remembers blocks that the ledger has lost. */
@Timeout(240)
@Tag("slow")
class RestoredLedgerTest {
    @TempDir
    private Path directory;

    private DataSource database;

    record Clerk(JdbcTemplate sql) {
        @LedgerEventListener("clerk")
        void note(Bell.Rung rung) {
            sql.update("insert into notes values (?)", rung.number());
        }
    }

    record TidyClerk(JdbcTemplate sql) {
        @LedgerEventListener(value = "tidy", reset = "forget")
        void note(Bell.Rung rung) {
            sql.update("insert into notes values (?)", -rung.number());
        }

        void forget() {
            sql.update("delete from notes where number < 0");
        }
    }

    @BeforeEach
    void createDatabase() {
        database = Hosts.h2(directory, "own");
    }

    private ApplicationContextRunner host() {
        return Hosts.onDisk(directory)
                .withPropertyValues("tallystick.projection=false")
                .withBean(DataSource.class, () -> database)
                .withBean(JdbcTemplate.class, database)
                .withBean(Clerk.class);
    }

    @Test
    void aListenerThatHasHandledLostEventsIsResetIfItCanBeAndElseWaitsAndIsNamed() {
        Path backup = directory.resolve("backup");
        AtomicReference<Genesis> genesis = new AtomicReference<>();
        host().withBean(TidyClerk.class).run(context -> {
            ring(context, 1);
            genesis.set(context.getBean(Ledger.class).genesis());
            context.getBean(Ledger.class).operations().backup(backup).join();
            ring(context, 2, 3, 4);
            awaitNotes(database, -4L, -3L, -2L, -1L, 1L, 2L, 3L, 4L);
        });
        RocksDbStorage restored = RocksDbStorage.at(directory.resolve("restored"));
        LedgerStores.restore(backup, restored, genesis.get(), new BftEngine());
        AtomicReference<String> health = new AtomicReference<>();
        host().withBean(LedgerCustomizer.class, () -> builder -> builder.storage(restored))
                .run(context -> {
                    awaitHealth(context, "older than its signing watermark");
                    health.set(context.getBean(Ledger.class).health().describe());
                });
        host().withBean(TidyClerk.class)
                .withPropertyValues(health.get().replaceFirst("(?s).*(declare-loss=\\w+).*", "tallystick.$1"))
                .withBean(LedgerCustomizer.class, () -> builder -> builder.storage(restored))
                .run(context -> {
                    awaitHealth(context, "The listener clerk waits: it has seen block");

                    ring(context, 7);

                    awaitHealth(context, "The listener clerk waits: the ledger has lost block");
                    awaitNotes(database, -7L, -1L, 1L, 2L, 3L, 4L);
                    new JdbcTemplate(database)
                            .execute("delete from notes where number > 0;"
                                    + " delete from listener_positions where listener = 'clerk'");
                    awaitNotes(database, -7L, -1L, 1L, 7L);
                });
    }

    @Test
    void aListenerThatStartedBeyondTheRestoredBlocksSkipsNothing() {
        host().run(context -> {
            ring(context, 1);
            awaitNotes(database, 1L);
        });
        JdbcTemplate sql = new JdbcTemplate(database);
        sql.update("delete from notes");
        // The state after a first start on a node that had pruned 999 blocks.
        sql.update("update listener_positions set block_height = 1000, event_index = 0, block_hash = null");

        host().run(context -> {
            ring(context, 2);

            awaitNotes(database, 1L, 2L);
        });
    }

    @Test
    void lostBlocksWithoutAnEventForTheListenerSkipNothing() {
        host().run(context -> {
            ring(context, 1);
            awaitNotes(database, 1L);
        });
        new JdbcTemplate(database)
                .update("update listener_positions set scanned_height = 63, scanned_hash = ?", Hash.ZERO.toHex());

        host().run(context -> {
            ring(context, 2);

            awaitNotes(database, 1L, 2L);
        });
    }
}
