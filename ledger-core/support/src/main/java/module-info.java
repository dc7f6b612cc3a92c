import org.tallystick.support.Experimental;

/** The concurrency and file primitives that all other modules share. */
@Experimental
@SuppressWarnings("module") // our other modules are built later
module org.tallystick.support {
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports org.tallystick.support;
}
