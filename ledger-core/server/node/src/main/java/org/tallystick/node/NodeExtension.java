package org.tallystick.node;

import java.util.List;
import org.tallystick.contract.Contract;

/**
 * Service provider interface for an optional feature of a node: its settings, contracts, services and HTTP routes. It applies to
 * every node that is built from {@link NodeSettings}: the standalone node, each tenant of a host, and the Spring Boot starter.
 *
 * <p>Extensions are found by {@link java.util.ServiceLoader}, through the thread's context class loader. The class needs a public
 * constructor without parameters, and a line in {@code META-INF/services/org.tallystick.node.NodeExtension}. Unlike a
 * {@link NodeApplication}, an extension needs no selection, so it should do nothing until one of its settings enables it.
 *
 * <p>A host calls one instance concurrently for all its tenants, so keep state in services, not in the extension. Extensions
 * are called in the order of their class names. An exception fails the start of that node or tenant.
 */
public interface NodeExtension {
    /**
     * Returns the extension's settings. Their keys must differ from those of the node and of all other extensions, so give them
     * a common prefix. Called once, also by CLI commands that open no node. Must not block.
     */
    default List<Setting> settings() {
        return List.of();
    }

    /**
     * Returns the smart contracts that the extension needs with these settings. The node includes them in a genesis that it
     * creates, registers their typed clients and consents to their code. Must not block.
     *
     * @throws SettingException if a value is invalid
     */
    default List<Contract<?>> contracts(NodeSettings settings) {
        return List.of();
    }

    /**
     * Checks the settings before each {@link #install}. A host also calls it before it accepts a tenant's settings, when the
     * tenant's directory may not exist yet. Must not block or write.
     *
     * @throws SettingException if a value is invalid
     */
    default void validate(NodeSettings settings) {}

    /**
     * Adds services and routes to a node that is about to open. Called each time that a node or tenant opens. May read and
     * create files. Leave threads and connections to the services, which are closed with the node.
     *
     * @throws SettingException if a value is invalid
     */
    void install(InstallContext node);
}
