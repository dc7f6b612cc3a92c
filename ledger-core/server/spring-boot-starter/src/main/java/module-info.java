/** Spring Boot starter for an embedded blockchain node. */
@SuppressWarnings("requires-automatic") // Spring has no module descriptors
module org.tallystick.spring {
    requires transitive org.tallystick.node;
    requires org.slf4j;
    requires org.tallystick.client;
    requires org.tallystick.jackson;
    requires spring.aop;
    requires spring.beans;
    requires spring.boot;
    requires spring.boot.autoconfigure;
    requires spring.context;
    requires spring.core;

    // Optional: each is used only if the application provides it.
    requires static com.fasterxml.jackson.databind;
    requires static flyway.core;
    requires static micrometer.core;
    requires static micrometer.commons;
    requires static micrometer.observation;
    requires static org.postgresql.jdbc;
    requires static org.tallystick.cli;
    requires static org.tallystick.testkit;
    requires static spring.boot.actuator;
    requires static spring.boot.health;
    requires static spring.jdbc;
    requires static spring.modulith.events.api;
    requires static spring.modulith.events.core;
    requires static spring.test;
    requires static spring.tx;
    requires static tools.jackson.databind;

    exports org.tallystick.spring;

    // Spring creates the beans by reflection, from modules that vary between Spring versions.
    opens org.tallystick.spring;
}
