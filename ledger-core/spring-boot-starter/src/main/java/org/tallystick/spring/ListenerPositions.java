package org.tallystick.spring;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.api.Announced.Position;
import org.tallystick.model.Hash;

/** Where listeners stand. */
interface ListenerPositions {
    /** The position of a listener; a new one gets {@code first}. */
    Position load(String listener, Position first);

    /** Does some work and moves a listener to {@code next}, both or neither; nothing if it is there already. Throws if it is before {@code from}. */
    void advance(String listener, Position from, Position next, Runnable work);

    /** For a ledger that ends with the process. */
    record InMemory(Map<String, Position> all) implements ListenerPositions {
        @Override
        public Position load(String listener, Position first) {
            return all.getOrDefault(listener, first);
        }

        @Override
        public void advance(String listener, Position from, Position next, Runnable work) {
            work.run();
            all.put(listener, next);
        }
    }

    /** In the host's database. A class of its own, as a host need not have Spring JDBC. */
    record InDatabase(JdbcTemplate sql, TransactionTemplate transactions, String chain) implements ListenerPositions {
        static Optional<ListenerPositions> of(BeanFactory beans, Hash chain) {
            DataSource database = beans.getBeanProvider(DataSource.class).getIfUnique();
            PlatformTransactionManager manager =
                    beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
            return database == null || manager == null
                    ? Optional.empty()
                    : Optional.of(new InDatabase(
                            new JdbcTemplate(database), new TransactionTemplate(manager), chain.toHex()));
        }

        @Override
        public Position load(String listener, Position first) {
            try {
                sql.execute("select 1 from listener_positions where 1 = 0");
            } catch (BadSqlGrammarException e) { // only now, as the user may lack the right
                transactions.executeWithoutResult(
                        status -> sql.execute(
                                "create table listener_positions (chain_id varchar(64), listener varchar(100),"
                                        + " block_height bigint not null, event_index integer not null, primary key (chain_id, listener))"));
            }
            return transactions.execute(status -> {
                List<Position> found = lock(listener);
                if (found.isEmpty()) {
                    sql.update(
                            "insert into listener_positions values (?, ?, ?, ?)",
                            chain,
                            listener,
                            first.height(),
                            first.index());
                }
                return found.isEmpty() ? first : found.get(0);
            });
        }

        @Override
        public void advance(String listener, Position from, Position next, Runnable work) {
            transactions.executeWithoutResult(status -> {
                Position stored = lock(listener).stream()
                        .filter(one -> !one.isBefore(from))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalStateException("the database has gone back, and so does the listener"));
                if (stored.isBefore(next)) {
                    sql.update(
                            "update listener_positions set block_height = ?, event_index = ? where chain_id = ? and listener = ?",
                            next.height(),
                            next.index(),
                            chain,
                            listener);
                    work.run();
                }
            });
        }

        private List<Position> lock(String listener) {
            return sql.query(
                    "select block_height, event_index from listener_positions where chain_id = ? and listener = ? for update",
                    (row, number) -> new Position(row.getLong(1), row.getInt(2), Optional.of(Hash.ZERO)),
                    chain,
                    listener);
        }
    }
}
