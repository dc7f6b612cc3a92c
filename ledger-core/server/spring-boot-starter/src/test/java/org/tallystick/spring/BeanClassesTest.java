package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;

class BeanClassesTest {
    private final BeanClasses classes = new BeanClasses();

    private static final class SampleTask implements Runnable {
        @Override
        public void run() {}
    }

    private static final class SampleTaskFactory implements FactoryBean<Object> {
        @Override
        public Object getObject() {
            return behindItsInterface(new SampleTask());
        }

        @Override
        public Class<?> getObjectType() {
            return Runnable.class;
        }
    }

    private static Object behindItsInterface(SampleTask task) {
        return new ProxyFactory(task).getProxy();
    }

    @Test
    void aBeanIsKnownByTheClassThatItHadBeforeItWasWrapped() {
        SampleTask task = new SampleTask();
        assertThat(classes.unwrappedClassOf("chore")).isEmpty();

        assertThat(classes.postProcessBeforeInitialization(task, "chore")).isSameAs(task);
        classes.postProcessAfterInitialization(behindItsInterface(task), "chore");

        assertThat(classes.unwrappedClassOf("chore")).contains(SampleTask.class);
        assertThat(classes.productClassOf("chore")).isEmpty();
    }

    @Test
    void theProductOfAFactoryIsKnownOnceItIsMadeAndThroughItsProxy() {
        SampleTaskFactory factory = new SampleTaskFactory();
        classes.postProcessAfterInitialization(factory, "chore");
        assertThat(classes.productClassOf("chore")).isEmpty();

        classes.postProcessAfterInitialization(factory.getObject(), "chore");

        assertThat(classes.productClassOf("chore")).contains(SampleTask.class);
    }

    @Test
    void anObjectThatIsInitialisedWithoutANamePassesThrough() {
        SampleTask task = new SampleTask();

        assertThat(classes.postProcessBeforeInitialization(task, null)).isSameAs(task);
        assertThat(classes.postProcessAfterInitialization(task, null)).isSameAs(task);
    }
}
