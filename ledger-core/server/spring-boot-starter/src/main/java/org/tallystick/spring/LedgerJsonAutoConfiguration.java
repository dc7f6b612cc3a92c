package org.tallystick.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.converter.GenericConverter;
import org.tallystick.contract.Contract;
import org.tallystick.jackson.TallystickJackson2Module;
import org.tallystick.jackson.TallystickJackson3Module;

/** Makes the ledger's types usable in requests and responses. Needs no node, so it also applies to test slices and to clients. */
@AutoConfiguration
final class LedgerJsonAutoConfiguration {
    @Bean
    GenericConverter ledgerValueConverter() {
        return new LedgerValueConverter();
    }

    private static Contract<?>[] unwrap(List<Contract<?>> beans) {
        return ContractBeans.unwrap(beans).toArray(Contract<?>[]::new);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "com.fasterxml.jackson.databind.Module")
    static class ForJackson2 {
        @Bean
        @ConditionalOnMissingBean
        TallystickJackson2Module ledgerJackson2Module(List<Contract<?>> contracts) {
            return new TallystickJackson2Module(unwrap(contracts));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "tools.jackson.databind.JacksonModule")
    static class ForJackson3 {
        @Bean
        @ConditionalOnMissingBean
        TallystickJackson3Module ledgerJackson3Module(List<Contract<?>> contracts) {
            return new TallystickJackson3Module(unwrap(contracts));
        }
    }
}
