/** A blockchain ledger embedded in a Java application, opened with one statement. */
module org.tallystick {
    requires transitive org.tallystick.node;
    requires org.slf4j;

    exports org.tallystick;
}
