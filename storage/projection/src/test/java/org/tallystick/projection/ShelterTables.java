package org.tallystick.projection;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.tallystick.api.Projection.Row;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.projection.SqlTable.Source;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The base of tests that need the tables of {@link Shelter} in a new database, and no node. */
abstract class ShelterTables {
    static final Shelter SHELTER = new Shelter();
    static final Source ANIMALS = new Source("shelter", "animals");
    static final Source CHARTS = new Source("shelter", "charts");
    static final Source FED = new Source("shelter", "Fed");
    static final Shelter.Dog DOG = new Shelter.Dog(List.of(), "");

    SqlSession sql;
    Map<String, SqlTable> tables;
    RejectedRows rejected;
    RowWriter rows;

    @BeforeEach
    void createTables(TestInfo test) throws SQLException {
        sql = new SqlSession(InMemoryH2.of(test).getConnection(), "ledger_", InMemoryH2.TIMEOUT_MS);
        tables = SqlCatalog.prepare(
                sql, List.of(new SchemaDecoder(SHELTER.codec().schema())));
        rejected = new RejectedRows(sql);
        rows = new RowWriter(sql, tables, rejected, () -> false);
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        sql.connection().close();
    }

    SqlTable table(Source source) {
        return tables.get(source.id());
    }

    void put(long id, Shelter.Animal animal) throws MalformedException {
        put(ANIMALS, SHELTER.animals.stateKey(id), SHELTER.animals.encode(animal));
    }

    void put(Source source, Bytes key, Bytes value) throws MalformedException {
        rows.put(table(source), source, new Row(key, value, 1, Optional.empty(), Optional.empty(), Optional.empty()));
    }
}
