package org.tallystick.spring;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.tallystick.api.LedgerService;
import org.tallystick.cli.ControlServer;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;

/** Lets the CLI reach the application's node or host. */
final class ControlSockets {
    private static final String SERVER = "org.tallystick.cli.ControlServer";
    private static final String PROPERTY = "tallystick.cli";

    private ControlSockets() {}

    /** Creates the service for a node that is built from the settings; any other may not own their directory. */
    interface Factory {
        LedgerService create(NodeSettings settings);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = SERVER)
    @ConditionalOnProperty(name = PROPERTY, matchIfMissing = true)
    static class OfLedger {
        @Bean
        Factory ledgerControlSocket() {
            return ControlServer::new;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = SERVER)
    @ConditionalOnProperty(name = PROPERTY, matchIfMissing = true)
    static class OfHost {
        @Bean
        @Lazy(false)
        AutoCloseable hostControlSocket(NodeHost host, NodeSettings settings) {
            return ControlServer.serving(host, settings);
        }
    }
}
