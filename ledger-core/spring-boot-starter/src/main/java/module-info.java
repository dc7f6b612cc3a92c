/** Spring Boot starter for an embedded blockchain node. */
@SuppressWarnings("requires-automatic") // Spring has no descriptors
module org.tallystick.spring {
    requires transitive org.tallystick.node;
    requires org.slf4j;
    requires spring.aop;
    requires spring.beans;
    requires spring.boot;
    requires spring.boot.autoconfigure;
    requires spring.context;
    requires spring.core;

    // Optional: each is used only if the application provides it.
    requires static flyway.core;
    requires static micrometer.core;
    requires static org.postgresql.jdbc;
    requires static org.tallystick.testkit;
    requires static spring.boot.actuator;
    requires static spring.boot.health;
    requires static spring.jdbc;
    requires static spring.test;
    requires static spring.tx;

    exports org.tallystick.spring;

    // Spring makes the beans by reflection, in modules that differ between its versions.
    opens org.tallystick.spring;
}
