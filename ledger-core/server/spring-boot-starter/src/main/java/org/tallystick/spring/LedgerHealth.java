package org.tallystick.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.node.NodeHost;

/** The health indicators {@code ledger}, {@code ledgerLiveness} and {@code tenants}, whose interface has moved in Spring Boot 4. */
record LedgerHealth(String status, Map<String, Object> details) {
    private static final int MAX_NAMED_TENANTS = 20;

    static LedgerHealth readiness(Ledger ledger, LedgerListeners listeners) {
        Health health = ledger.health();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("state", health.state().name());
        details.put(
                "findings",
                health.findings().stream().map(Health.Finding::toMap).toList());
        details.put("height", StoredHead.of(ledger).height());
        details.put("failingListeners", listeners.failing());
        return new LedgerHealth(readinessStatus(health), details);
    }

    private static String readinessStatus(Health health) {
        if (health.isRunning()) {
            return "UP";
        }
        return health.isLive() ? "OUT_OF_SERVICE" : "DOWN";
    }

    static LedgerHealth liveness(Ledger ledger) {
        Health health = ledger.health();
        return new LedgerHealth(
                health.needsRestart() ? "DOWN" : "UP",
                Map.of("state", health.state().name()));
    }

    /** A host stays up when individual tenants fail: taking it out of service would affect the others. */
    static LedgerHealth ofHost(NodeHost host) {
        List<NodeHost.Tenant> all = host.tenants();
        List<NodeHost.Tenant> troubled =
                all.stream().filter(NodeHost.Tenant::needsAttention).toList();
        Map<String, String> named = new LinkedHashMap<>();
        troubled.stream().limit(MAX_NAMED_TENANTS).forEach(tenant -> named.put(tenant.name(), tenant.describe()));
        return new LedgerHealth(
                "UP",
                Map.of(
                        "tenants",
                        all.size(),
                        "troubled",
                        troubled.size(),
                        "problems",
                        named,
                        "warnings",
                        host.warnings()));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    static class OfHostForBoot3 {
        @Bean
        org.springframework.boot.actuate.health.HealthIndicator tenantsHealthIndicator(NodeHost host) {
            return () -> ForBoot3.of(ofHost(host));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnMissingClass("org.springframework.boot.actuate.health.HealthIndicator")
    static class OfHostForBoot4 {
        @Bean
        org.springframework.boot.health.contributor.HealthIndicator tenantsHealthIndicator(NodeHost host) {
            return () -> ForBoot4.of(ofHost(host));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    static class ForBoot3 {
        @Bean
        org.springframework.boot.actuate.health.HealthIndicator ledgerHealthIndicator(
                Ledger ledger, LedgerListeners listeners) {
            return () -> of(readiness(ledger, listeners));
        }

        @Bean
        org.springframework.boot.actuate.health.HealthIndicator ledgerLivenessHealthIndicator(Ledger ledger) {
            return () -> of(liveness(ledger));
        }

        private static org.springframework.boot.actuate.health.Health of(LedgerHealth health) {
            return org.springframework.boot.actuate.health.Health.status(health.status())
                    .withDetails(health.details())
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnMissingClass("org.springframework.boot.actuate.health.HealthIndicator")
    static class ForBoot4 {
        @Bean
        org.springframework.boot.health.contributor.HealthIndicator ledgerHealthIndicator(
                Ledger ledger, LedgerListeners listeners) {
            return () -> of(readiness(ledger, listeners));
        }

        @Bean
        org.springframework.boot.health.contributor.HealthIndicator ledgerLivenessHealthIndicator(Ledger ledger) {
            return () -> of(liveness(ledger));
        }

        private static org.springframework.boot.health.contributor.Health of(LedgerHealth health) {
            return org.springframework.boot.health.contributor.Health.status(health.status())
                    .withDetails(health.details())
                    .build();
        }
    }
}
