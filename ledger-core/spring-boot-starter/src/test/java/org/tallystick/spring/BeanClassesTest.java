package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;

class BeanClassesTest {
    private final BeanClasses classes = new BeanClasses();

    private static final class Chore implements Runnable {
        @Override
        public void run() {}
    }

    private static final class ChoreFactory implements FactoryBean<Object> {
        @Override
        public Object getObject() {
            return behindItsInterface(new Chore());
        }

        @Override
        public Class<?> getObjectType() {
            return Runnable.class;
        }
    }

    private static Object behindItsInterface(Chore chore) {
        return new ProxyFactory(chore).getProxy();
    }

    @Test
    void aBeanIsKnownByTheClassThatItHadBeforeItWasWrapped() {
        Chore chore = new Chore();
        assertThat(classes.unwrappedClassOf("chore")).isEmpty();

        assertThat(classes.postProcessBeforeInitialization(chore, "chore")).isSameAs(chore);
        classes.postProcessAfterInitialization(behindItsInterface(chore), "chore");

        assertThat(classes.unwrappedClassOf("chore")).contains(Chore.class);
        assertThat(classes.productClassOf("chore")).isEmpty();
    }

    @Test
    void theProductOfAFactoryIsKnownOnceItIsMadeAndThroughItsProxy() {
        ChoreFactory factory = new ChoreFactory();
        classes.postProcessAfterInitialization(factory, "chore");
        assertThat(classes.productClassOf("chore")).isEmpty();

        classes.postProcessAfterInitialization(factory.getObject(), "chore");

        assertThat(classes.productClassOf("chore")).contains(Chore.class);
    }

    @Test
    void anObjectThatIsInitialisedWithoutANamePassesThrough() {
        Chore chore = new Chore();

        assertThat(classes.postProcessBeforeInitialization(chore, null)).isSameAs(chore);
        assertThat(classes.postProcessAfterInitialization(chore, null)).isSameAs(chore);
    }
}
