/** The standalone node and the {@code tallystick} CLI. It has no API. */
@SuppressWarnings({"module", "requires-automatic"
}) // the starter is built later; the PostgreSQL driver has no descriptor
module org.tallystick.cli {
    requires info.picocli;
    requires java.logging;
    requires java.management;
    requires java.naming;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.postgresql.jdbc;
    requires org.slf4j;
    requires org.tallystick.anchor;
    requires org.tallystick.ballot;
    requires org.tallystick.node;

    exports org.tallystick.cli to
            org.tallystick.spring;
    exports org.tallystick.cli.internal.log to
            org.slf4j;

    opens org.tallystick.cli to
            info.picocli;
    opens org.tallystick.cli.internal.command to
            info.picocli;
    opens org.tallystick.cli.internal.console to
            info.picocli;
    opens org.tallystick.cli.internal.devnet to
            info.picocli;
    opens org.tallystick.cli.internal.governance to
            info.picocli;
    opens org.tallystick.cli.internal.ledger to
            info.picocli;
    opens org.tallystick.cli.internal.node to
            info.picocli;
    opens org.tallystick.cli.internal.poll to
            info.picocli;
    opens org.tallystick.cli.internal.proof to
            info.picocli;
    opens org.tallystick.cli.internal.start to
            info.picocli;
}
