/** The standalone node and the {@code tallystick} CLI. It has no API. */
@SuppressWarnings("requires-automatic") // the PostgreSQL driver has no module descriptor
module org.tallystick.cli {
    requires info.picocli;
    requires java.logging;
    requires java.naming;
    requires org.postgresql.jdbc;
    requires org.slf4j;
    requires org.tallystick.anchor;
    requires org.tallystick.ballot;
    requires org.tallystick.node;

    opens org.tallystick.cli to
            info.picocli;
}
