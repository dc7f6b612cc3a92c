package org.tallystick.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Test slice that loads only an {@link InMemoryLedger} and the listed beans. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(SpringExtension.class)
@ContextConfiguration
@Import(InMemoryLedger.class)
@ImportAutoConfiguration(LedgerAutoConfiguration.class)
public @interface LedgerTest {
    /** The classes of contracts, listeners and other beans. */
    @AliasFor(annotation = ContextConfiguration.class, attribute = "classes")
    Class<?>[] value();
}
