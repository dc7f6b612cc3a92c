package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.format.support.DefaultFormattingConversionService;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.jackson.TallystickJackson2Module;
import org.tallystick.jackson.TallystickJackson3Module;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/** {@code HostsIT} sends real requests to both versions of Spring Boot. */
class LedgerJsonAutoConfigurationTest {
    private final ApplicationContextRunner host =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LedgerJsonAutoConfiguration.class));

    @Test
    void eachVersionOfJacksonThatIsPresentGetsItsModule() {
        host.withBean(Bell.class)
                .run(context -> assertThat(context)
                        .hasSingleBean(TallystickJackson2Module.class)
                        .hasSingleBean(TallystickJackson3Module.class));
        host.withClassLoader(new FilteredClassLoader("tools.jackson"))
                .run(context -> assertThat(context)
                        .hasSingleBean(TallystickJackson2Module.class)
                        .doesNotHaveBean(TallystickJackson3Module.class));
    }

    @Test
    void valuesAreConvertedFromTheTextOfARequest() {
        host.run(context -> {
            var conversions = new DefaultFormattingConversionService();
            ApplicationConversionService.addBeans(conversions, context); // as Spring MVC and WebFlux do
            Bytes large = Bytes.wrap(new byte[100]);

            assertThat(conversions.convert("12.50", Decimal.class)).isEqualTo(Decimal.parse("12.5"));
            assertThat(conversions.convert("unlimited", Amount.class)).isEqualTo(Amount.UNLIMITED);
            assertThat(conversions.convert(large, String.class)).isEqualTo(large.toHex());
            assertThat(conversions.convert("", Hash.class)).isNull();
            for (Class<?> type : ValueJson.TEXT_TYPES) {
                assertThatThrownBy(() -> conversions.convert("#", type)).isInstanceOf(ConversionFailedException.class);
            }
        });
    }
}
