/**
 * A blockchain ledger embedded in a Java application, opened with one statement: {@link org.tallystick.Tallystick#open}.
 *
 * <p>The {@linkplain org.tallystick/org.tallystick package page} has an example, and the twelve types that most applications need.
 */
module org.tallystick {
    requires transitive org.tallystick.node;
    requires org.slf4j;

    exports org.tallystick;
}
