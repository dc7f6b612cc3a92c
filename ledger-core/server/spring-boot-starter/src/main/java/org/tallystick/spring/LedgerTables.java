package org.tallystick.spring;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.tallystick.contract.Contract;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.projection.SqlProjection;

/** The application's projection, whose tables {@link MigrationHooks} creates before the node opens. */
final class LedgerTables {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerTables.class);

    private final NodeSettings settings;
    private final ObjectProvider<SqlProjection> own;
    private final ObjectProvider<DataSource> databases;
    private final ObjectProvider<Contract<?>> contracts;

    LedgerTables(
            NodeSettings settings,
            ObjectProvider<SqlProjection> own,
            ObjectProvider<DataSource> databases,
            ObjectProvider<Contract<?>> contracts) {
        this.settings = settings;
        this.own = own;
        this.databases = databases;
        this.contracts = contracts;
    }

    /** Returns the application's own projection bean, or else a projection into its database; not yet started. */
    Optional<SqlProjection> projection() {
        if (!settings.flag(Setting.PROJECTION)) {
            return Optional.empty();
        }
        SqlProjection bean = own.getIfAvailable();
        if (bean != null) {
            requireNoTransactionProxy(bean.dataSource());
            PoolSchema.requireStableSchema(bean.dataSource());
            return Optional.of(bean);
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
        return Optional.of(SqlProjection.into(HostBeans.withoutInnerTransactionProxy(database)));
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
     * @param migrations where migrations run; in the projection's schema their user makes the tables, as only an owner can index one
     */
    void create(Optional<MigrationTarget> migrations) {
        Optional<SqlProjection> projection = projection();
        if (projection.isEmpty()) {
            return;
        }
        List<Contract<?>> all = ContractBeans.unwrap(contracts.stream().toList());
        DataSource database = projection.get().dataSource();
        try {
            DataSource creator = migrations.isPresent()
                    ? migrations.get().asOwnerOf(database).orElse(database)
                    : database;
            projection.get().dataSource(creator).createTables(all);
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
