package example.sales;

import java.util.List;
import java.util.Map;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A service that makes the sales 1 to {@code --sales}, and rolls every tenth back. After a restart it continues behind the last
 * committed sale. It runs until it is killed.
 */
@EnableAutoConfiguration
@Import({Till.class, Sales.class})
public final class SalesApplication {
    public static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(SalesApplication.class)
                .bannerMode(Banner.Mode.OFF)
                .properties(Map.of(
                        "spring.modulith.events.jdbc.schema-initialization.enabled",
                        "true",
                        "spring.autoconfigure.exclude",
                        String.join(",", autoConfigurationsOfOtherTests())));
    }

    /** Starts the application without making a sale. */
    public static ConfigurableApplicationContext start(String... arguments) {
        ConfigurableApplicationContext context = builder().run(arguments);
        context.getBean(JdbcTemplate.class)
                .execute("create table if not exists sale (id bigint primary key, cents bigint, problem varchar(64))");
        return context;
    }

    private static List<String> autoConfigurationsOfOtherTests() {
        return ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> name.matches("org.springframework.boot..*(health|flyway|liquibase|jpa).*"))
                .toList();
    }

    public static void main(String[] arguments) throws InterruptedException {
        ApplicationContext context = start(arguments);
        long count = context.getEnvironment().getRequiredProperty("sales", Long.class);
        long last =
                context.getBean(JdbcTemplate.class).queryForObject("select coalesce(max(id), 0) from sale", Long.class);
        for (long next = last + 1; next <= count; next++) {
            long id = next;
            context.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                context.getBean(Sales.class).sell(id, 100 + id);
                if (id % 10 == 0) {
                    transaction.setRollbackOnly();
                }
            });
        }
        System.out.println("sales done");
        Thread.currentThread().join();
    }
}
