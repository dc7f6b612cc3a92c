package org.tallystick.spring;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;
import org.tallystick.contract.Contract;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.ThrottledLogger;

/** The application's projection, whose tables {@link MigrationHooks} creates before the node opens. */
final class LedgerTables {
    private static final ThrottledLogger LOG = ThrottledLogger.of(LedgerTables.class);

    private final NodeSettings settings;
    private final ObjectProvider<SqlProjection> own;
    private final ObjectProvider<DataSource> databases;
    private final ObjectProvider<Contract<?>> contracts;
    private final Environment environment;

    LedgerTables(
            NodeSettings settings,
            ObjectProvider<SqlProjection> own,
            ObjectProvider<DataSource> databases,
            ObjectProvider<Contract<?>> contracts,
            Environment environment) {
        this.environment = environment;
        this.settings = settings;
        this.own = own;
        this.databases = databases;
        this.contracts = contracts;
    }

    /** Returns the application's own projection bean, or else a projection into its database; not yet started. */
    Optional<SqlProjection> projection() {
        return withAllTables()
                .map(projection ->
                        own.getIfAvailable() == null ? projection.emptyTablesOnlyFor(queried()) : projection);
    }

    private Optional<SqlProjection> withAllTables() {
        return database().map(database -> own.getIfAvailable(() -> inOwnSchema(SqlProjection.into(database))));
    }

    /** Returns the database that the projection writes to, if there is a projection. */
    Optional<DataSource> database() {
        if (!settings.flag(Setting.PROJECTION)) {
            return Optional.empty();
        }
        SqlProjection bean = own.getIfAvailable();
        if (bean != null) {
            requireNoTransactionProxy(bean.dataSource());
            return Optional.of(PoolSchema.requireStableSchema(bean.dataSource()));
        }
        boolean hasDatabase = databases.stream().findAny().isPresent();
        boolean isExplicit = settings.given().containsKey(Setting.PROJECTION); // rather than enabled by default
        if (!hasDatabase && !isExplicit) {
            return Optional.empty();
        }
        DataSource database = databases.getIfUnique(() -> {
            throw settings.wrong(Setting.PROJECTION, "it needs one DataSource, or a primary one");
        });
        PoolSchema.requireStableSchema(database);
        return Optional.of(HostBeans.withoutInnerTransactionProxy(database));
    }

    private SqlProjection inOwnSchema(SqlProjection projection) {
        String schema = StarterProperties.text(environment, StarterProperties.SQL_SCHEMA);
        try {
            return schema.isEmpty() ? projection : projection.schema(schema);
        } catch (IllegalArgumentException e) {
            throw settings.wrong(StarterProperties.SQL_SCHEMA, e.getMessage());
        }
    }

    /** The contracts whose tables the application's SQL may refer to before they have rows. */
    private List<String> queried() {
        return Stream.concat(
                        contractBeans().stream().map(contract -> contract.id().name()),
                        StarterProperties.list(environment, StarterProperties.SQL_CONTRACTS).stream())
                .toList();
    }

    private List<Contract<?>> contractBeans() {
        return ContractBeans.unwrap(contracts.stream().toList());
    }

    private static void requireNoTransactionProxy(DataSource source) {
        if (!HostBeans.withoutInnerTransactionProxy(source).equals(source)) {
            throw new SettingException(
                    "give the SqlProjection the target of the TransactionAwareDataSourceProxy: through the"
                            + " proxy, reading a table would roll back the caller's transaction");
        }
    }

    /**
     * Creates the tables of the contract beans. Failures are only logged: a migration that needs the tables fails anyway, and
     * the health status reports projection errors.
     *
     * @param migrations where migrations run; in the projection's database their user makes the tables, as only an owner can index one
     */
    void create(Optional<MigrationTarget> migrations) {
        Optional<SqlProjection> projection = projection();
        if (projection.isEmpty()) {
            return;
        }
        try {
            Optional<DataSource> owner =
                    migrations.isPresent() ? migrations.get().asOwnerOf(projection.get()) : Optional.empty();
            if (owner.isEmpty()) {
                projection.get().createTables(contractBeans());
            } else { // the application's user may be unable to create a deferred table later
                withAllTables().orElseThrow().dataSource(owner.get()).createTables(contractBeans());
                migrations.get().grantSchemaTo(projection.get());
            }
        } catch (SQLException | LedgerException e) {
            LOG.warn("the ledger's tables cannot be created before the migrations", SafeText.thrown(e));
        }
    }

    /** Adds the {@link SqlProjection#erasing} triggers to tables created by migrations, which may require the migration user. */
    void afterMigrations(Optional<MigrationTarget> migrations) {
        if (settings.flag(Setting.PROJECTION) && own.getIfAvailable() != null) {
            create(migrations);
        }
    }
}
