package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.OverridingClassLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.fixtures.LedgerRules;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.node.SettingException;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

@Timeout(240)
class StarterTest {
    @TempDir
    private Path directory;

    private ApplicationContextRunner host() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + directory.getFileName() + ";DB_CLOSE_DELAY=-1");
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LedgerAutoConfiguration.class))
                .withBean(DataSource.class, () -> database)
                .withBean(DataSourceTransactionManager.class, database)
                .withBean(JdbcTemplate.class, database)
                .withPropertyValues(
                        "tallystick.development=true",
                        "tallystick.directory=" + directory,
                        "tallystick.listen=127.0.0.1:0");
    }

    @Test
    @Tag("slow")
    void developmentModeCreatesTheDefaultLedger() {
        host().withPropertyValues("tallystick.projection=false")
                .run(context -> assertThat(
                                LedgerRules.of(context.getBean(Ledger.class).genesis()))
                        .isEqualTo(LedgerRules.DEFAULT));
    }

    @Test
    @Tag("slow")
    void theInMemoryLedgerIsTheDefaultLedger() {
        try (Ledger ledger =
                new InMemoryLedger().inMemoryLedgerBuilder(List.of()).open()) {
            assertThat(LedgerRules.of(ledger.genesis())).isEqualTo(LedgerRules.DEFAULT);
        }
    }

    record Clerk(JdbcTemplate sql, AtomicLong failsAt) {
        @LedgerEventListener("clerk")
        void note(Bell.Rung rung) throws IOException {
            sql.update("insert into notes values (?)", rung.number());
            if (rung.number() == failsAt.get()) {
                throw new IOException("after writing");
            }
        }
    }

    @Test
    @Tag("slow")
    void aListenerWritesEachEventOnceThroughFailuresAndRestarts() {
        AtomicLong failsAt = new AtomicLong(2);
        ApplicationContextRunner host = host().withBean(Bell.class)
                .withBean(AtomicLong.class, () -> failsAt)
                .withBean(Clerk.class);
        host.run(context -> {
            JdbcTemplate sql = context.getBean(JdbcTemplate.class);
            sql.execute("create table notes (number bigint)");
            Proposal three = context.getBean(Ledger.class)
                    .governance()
                    .proposal(new Bell.Ring(1), new Bell.Ring(2), new Bell.Ring(3));
            context.getBean(AccountClient.class)
                    .call(new GovernanceContract.Propose(three))
                    .join();
            await().until(() -> context.getBean("ledgerHealthIndicator", HealthIndicator.class)
                    .health()
                    .toString()
                    .matches("UP .*clerk=.*"));
            assertThat(sql.queryForList("select number from notes", Long.class)).containsExactly(1L);
        });
        failsAt.set(0);
        host.run(context -> await().untilAsserted(() -> {
            for (String table : List.of("notes", "tallystick.ledger_bell_rung_events")) {
                assertThat(context.getBean(JdbcTemplate.class)
                                .queryForList("select number from " + table + " order by 1", Long.class))
                        .containsExactly(1L, 2L, 3L);
            }
        }));
        host.run(context -> {
            JdbcTemplate sql = context.getBean(JdbcTemplate.class);
            for (int rung = 4; rung <= 5; rung++) {
                int all = rung;
                context.getBean(AccountClient.class).call(new Bell.Ring(rung)).join();
                await().until(() -> sql.queryForList("select * from notes").size() == all);
                sql.execute("delete from notes; delete from listener_positions"); // as an old backup would
            }
        });
    }

    @Test
    @Tag("slow")
    void theProjectionHasASchemaOfItsOwnWithTheTablesThatAreNeeded() {
        String tables = "select table_name from information_schema.tables where table_schema = ?";
        host().withBean(Bell.class).run(context -> {
            JdbcTemplate sql = context.getBean(JdbcTemplate.class);
            awaitProjection(context);

            assertThat(sql.queryForList(tables, String.class, "PUBLIC")).isEmpty();
            assertThat(sql.queryForList(tables, String.class, "TALLYSTICK"))
                    .contains("LEDGER_BELL_RUNG_EVENTS")
                    .doesNotContain("LEDGER_TOKEN_BALANCES")
                    .hasSizeLessThan(20);
        });
        host().withPropertyValues("tallystick.sql.schema=", "tallystick.sql.contracts=token")
                .run(context -> {
                    awaitProjection(context);

                    assertThat(context.getBean(JdbcTemplate.class).queryForList(tables, String.class, "PUBLIC"))
                            .contains("LEDGER_TOKEN_BALANCES");
                });
    }

    private static void awaitProjection(ApplicationContext context) {
        Projection projection =
                context.getBean(Ledger.class).service(Projection.class).orElseThrow();
        await().atMost(Hosts.TIMEOUT).until(() -> projection.lag().blocks() == 0);
    }

    @Test
    @Tag("slow")
    void metersGoWithTheNodeAndAreNotReadOnTheThreadThatDeploys() {
        MeterRegistry registry = new SimpleMeterRegistry();
        Queue<Thread> readers = new ConcurrentLinkedQueue<>();
        registry.config().onMeterAdded(meter -> readers.add(Thread.currentThread()));
        host().withBean(MeterRegistry.class, () -> registry)
                .run(context -> assertThat(registry.get("tallystick.validator.proposed")
                                .tag("validator", "developer")
                                .functionCounter()
                                .count())
                        .isZero());
        assertThat(registry.getMeters()).isEmpty();
        assertThat(readers).isNotEmpty().doesNotContain(Thread.currentThread());
    }

    @Test
    @Tag("slow")
    void aSecondGatewayHasMetersOfItsOwn() {
        MeterRegistry registry = new SimpleMeterRegistry();
        LedgerCustomizer second = builder -> builder.service(HttpGateway.listen("127.0.0.1", 0));
        host().withBean(MeterRegistry.class, () -> registry)
                .withBean(LedgerCustomizer.class, () -> second)
                .withPropertyValues("tallystick.gateway.listen=127.0.0.1:0")
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(registry.get("tallystick.gateway.capacity")
                                    .tag("resource", "streams")
                                    .gauges())
                            .extracting(gauge -> gauge.getId().getTag("ordinal"))
                            .containsExactlyInAnyOrder(null, "2");
                });
    }

    @Test
    @Tag("slow")
    void aHostThatNamesAWitnessGetsTheAnchorServiceWithItsContractAndMeters() throws IOException {
        MeterRegistry registry = new SimpleMeterRegistry();
        AtomicFiles.restrictToOwner(Files.writeString(directory.resolve("ethereum.key"), "11".repeat(32)));
        host().withBean(MeterRegistry.class, () -> registry)
                .withPropertyValues(
                        "tallystick.anchor.ethereum[0]=http://127.0.0.1:1", "tallystick.anchor.ethereum-chain=5")
                .run(context -> {
                    Ledger ledger = context.getBean(Ledger.class);
                    assertThat(ledger.service(AnchorService.class)).isPresent();
                    assertThat(ledger.genesis().lists(new Anchors().id())).isTrue();
                    assertThat(registry.get("tallystick.anchor.blocks")
                                    .tag("witness", "ethereum-5")
                                    .gauge()
                                    .value())
                            .isZero();
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        listen=30303      | Change tallystick.listen: expected HOST:PORT, not "30303".
        peers[0]=there    | Change tallystick.peers: expected HOST:PORT, not "there".
        keepBlocks=5      | Change tallystick.keep-blocks: at least 256 blocks must be retained, not 5.
        gateway.lisen=x:1 | There is no setting tallystick.gateway.lisen; remove it, or write tallystick.gateway.listen.
        development=false | join a ledger, or set tallystick.development=true for one of your own.
        """)
    @Tag("slow")
    void aWrongPropertyEndsInOneSentence(String property, String sentence) {
        host().withPropertyValues("tallystick." + property)
                .run(context -> assertThat(new LedgerFailureAnalyzer()
                                .analyze(context.getStartupFailure())
                                .getAction())
                        .endsWith(sentence));
    }

    @Test
    void aPropertyAtTheStartOfAnErrorKeepsItsCase() {
        assertThat(new LedgerFailureAnalyzer()
                        .analyze(new SettingException("tallystick.anchor.minutes belongs to an extension"))
                        .getAction())
                .startsWith("tallystick.anchor.minutes");
    }

    @Test
    @Tag("slow")
    void aCustodianWithoutItsAttachmentsStartsOnlyWhenTheLossIsDeclared() throws IOException {
        host().run(context -> {
            Ledger ledger = context.getBean(Ledger.class);
            SetClass held = new SetClass(
                    new DataClass("developer", "bills"),
                    1,
                    0,
                    List.of(ledger.nodeId().key()));
            context.getBean(AccountClient.class)
                    .call(new GovernanceContract.Propose(ledger.governance().proposal(held)))
                    .join();
            await().until(() -> Files.exists(directory.resolve("vault")));
        });
        Files.move(directory.resolve("attachments"), directory.resolve("unmounted"));
        host().run(rejected -> {
            FailureAnalysis analysis = new LedgerFailureAnalyzer().analyze(rejected.getStartupFailure());
            assertThat(analysis.getAction()).contains("tallystick.declare-loss");
            String code = analysis.getDescription().replaceFirst(".*declare-loss=(\\w+).*", "$1");
            host().withPropertyValues("tallystick.declare-loss=" + code)
                    .run(context -> assertThat(context).hasNotFailed());
        });
    }

    private static List<Path> openFiles() {
        List<Path> targets = new ArrayList<>();
        for (File descriptor : new File("/proc/self/fd").listFiles()) {
            try {
                targets.add(Files.readSymbolicLink(descriptor.toPath()));
            } catch (IOException closedMeanwhile) {
                // It is no longer open, like the descriptor with which the directory was listed.
            }
        }
        return targets;
    }

    /** As DevTools does: the application's classes are loaded anew, the libraries stay. */
    private WeakReference<ClassLoader> redeploy() throws Exception {
        ClassLoader loader = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
                return name.startsWith(Bell.class.getName());
            }
        };
        host().withClassLoader(loader)
                .withPropertyValues("tallystick.gateway.listen=127.0.0.1:0")
                .withUserConfiguration(
                        loader.loadClass(Bell.class.getName()),
                        loader.loadClass(BellEar.class.getName()),
                        loader.loadClass(BellVisitor.class.getName()))
                .run(context ->
                        assertThat(context.getBean(Callable.class).call()).isEqualTo(7L));
        return new WeakReference<>(loader);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @LongRun
    @Tag("slow")
    void redeploymentsLeaveNoThreadPortFileOrClassLoader() throws Exception {
        // What libraries set up once keeps the class loader of the first start. That must not depend on the order of
        // the tests.
        host().withPropertyValues(
                        "tallystick.gateway.listen=127.0.0.1:0",
                        "tallystick.directory=" + directory.resolve("first"),
                        "tallystick.projection=false")
                .run(context -> assertThat(context).hasNotFailed());
        List<WeakReference<ClassLoader>> loaders = new ArrayList<>(List.of(redeploy()));
        List<Path> filesBefore = openFiles();
        for (int i = 0; i < RunLength.of(2, 20); i++) {
            loaders.add(redeploy());
        }
        // The JVM's own threads open files for a moment, such as the limits of a container. A leaked file stays open.
        await().untilAsserted(() -> {
            List<Path> files = openFiles();
            List<Path> added = new ArrayList<>(files);
            filesBefore.forEach(added::remove);
            assertThat(files.size()).as("open files, with %s added", added).isLessThanOrEqualTo(filesBefore.size());
        });
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("tallystick"));
        // Spring's caches hold classes softly, and only a lack of memory clears these.
        assertThatThrownBy(() -> Arrays.fill(new long[Integer.MAX_VALUE - 8], 1))
                .isInstanceOf(OutOfMemoryError.class);
        assertThat(loaders)
                .filteredOn(loader -> loader.get() != null)
                .as("the JDK keeps the last class whose records it compared")
                .hasSizeLessThanOrEqualTo(1);
    }
}
