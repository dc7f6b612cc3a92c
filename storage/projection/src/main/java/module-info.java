/** SQL projection: a read model of a ledger's contract tables and events in PostgreSQL or H2. */
@SuppressWarnings({"module", "requires-automatic"}) // the starter is built later; H2 has no module descriptor
module org.tallystick.projection {
    requires transitive org.tallystick.core;
    requires transitive java.sql;
    requires org.slf4j;
    requires static com.h2database;
    requires static java.naming;

    exports org.tallystick.projection;
    exports org.tallystick.projection.internal to
            org.tallystick.spring;
}
