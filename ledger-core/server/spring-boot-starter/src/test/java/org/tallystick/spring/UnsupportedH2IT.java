package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.engine.Constants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.LedgerException;
import org.tallystick.projection.SqlProjection;

/** Runs processes with the H2 that Spring Boot 4.2 selects. */
@Timeout(300)
class UnsupportedH2IT {
    private static final Path UNSUPPORTED = Path.of("target", "unsupported", "h2-2.5.252.jar");
    private static final String REFUSAL = "H2 2.5.252 is not supported";

    @TempDir
    private Path directory;

    /** Tries each use of H2 in a directory, and prints how that went. */
    static final class Uses {
        public static void main(String[] arguments) {
            Path home = Path.of(arguments[0]);
            String file = "jdbc:h2:" + home.resolve("app") + ";DB_CLOSE_ON_EXIT=FALSE";
            attempt("embedded", () -> SqlProjection.embedded(home));
            attempt("into", () -> SqlProjection.into(new DriverManagerDataSource(file)));
            DataSource hidden = new DriverManagerDataSource("jdbc:h2:" + arguments[1]);
            attempt("wrapped", () -> SqlProjection.into(new DelegatingDataSource(hidden)));
            attempt("outbox", () -> JdbcCommitBarrier.of(beansWith(new DriverManagerDataSource(file)), () -> {}));
            start("guide", Hosts.onDisk(home.resolve("ledger")), file);
            start("memory", Hosts.inMemory(), "jdbc:h2:mem:test");
            start(
                    "listener",
                    Hosts.inMemory().withBean(BellEar.class).withPropertyValues("tallystick.projection=false"),
                    file);
        }

        private static DefaultListableBeanFactory beansWith(DataSource database) {
            DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
            beans.registerSingleton("database", database);
            return beans;
        }

        private static void attempt(String name, Runnable use) {
            try {
                use.run();
                System.out.println(name + ": accepted");
            } catch (LedgerException e) {
                System.out.println(name + ": " + e.getMessage());
            }
        }

        private static void start(String name, ApplicationContextRunner application, String url) {
            application
                    .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                    .withPropertyValues("spring.datasource.url=" + url)
                    .run(context -> System.out.println(name + ": "
                            + (context.getStartupFailure() == null
                                    ? "accepted"
                                    : NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure())
                                            .getMessage())));
        }
    }

    /** Fills a file as an earlier deployment did, and ends with the given statement. */
    static final class EarlierDeployment {
        public static void main(String[] arguments) {
            JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(arguments[0] + ";DB_CLOSE_DELAY=-1"));
            sql.execute("create table sale (id bigint primary key, cents bigint, note clob)");
            sql.execute("create index by_cents on sale (cents)");
            sql.execute("insert into sale select x, x * 2, repeat('n', x) from system_range(1, 1000)");
            sql.execute("checkpoint sync");
            System.out.println("written by " + sql.queryForObject("select h2version()", String.class));
            sql.execute(arguments[1]);
        }
    }

    @Test
    void everyUseOfAFileIsRefusedBeforeItIsOpened(@TempDir Path other) throws Exception {
        String output =
                run(Uses.class, directory.toString(), other.resolve("hidden").toString());

        assertThat(List.of("embedded", "into", "wrapped", "outbox", "guide", "listener"))
                .allSatisfy(use -> assertThat(output).contains(use + ": " + REFUSAL));
        assertThat(output).contains("memory: accepted", "com.h2database:h2:" + Constants.VERSION);
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.map(file -> file.getFileName().toString())).doesNotContain("lists", "app.mv.db", "db");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown", "shutdown immediately"})
    void itsFileOpensWholeWithTheVersionThatTheRefusalNames(String ending) throws Exception {
        String url = "jdbc:h2:" + directory.resolve("app");
        assertThat(run(EarlierDeployment.class, url, ending)).contains("written by 2.5.252");

        Hosts.inMemory()
                .withBean(DataSource.class, () -> new DriverManagerDataSource(url))
                .run(context -> assertThat(new JdbcTemplate(context.getBean(DataSource.class))
                                .queryForObject("select sum(length(note)) from sale where cents > 0", Long.class))
                        .isEqualTo(500_500));
    }

    private static String run(Class<?> main, String... arguments) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> new File(entry).getName().startsWith("h2-") ? UNSUPPORTED.toString() : entry)
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command =
                new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return Programs.attempt(new ProcessBuilder(command)).output();
    }
}
