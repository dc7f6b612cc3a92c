/** The concurrency and file primitives that all other modules share. Applications may use them too. */
module org.tallystick.support {
    requires org.slf4j;

    exports org.tallystick.support;
}
