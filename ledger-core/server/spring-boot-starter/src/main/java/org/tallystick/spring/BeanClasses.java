package org.tallystick.spring;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;

/**
 * Records the target classes of beans and factory bean products before they are wrapped, so that {@link LedgerListeners} can
 * find listeners hidden by an interface or wrapper.
 */
final class BeanClasses implements BeanPostProcessor, PriorityOrdered {
    private final Set<String> factories = ConcurrentHashMap.newKeySet();
    private final Map<String, Class<?>> productClasses = new ConcurrentHashMap<>();
    private final Map<String, Class<?>> unwrappedClasses = new ConcurrentHashMap<>();

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (name != null) {
            unwrappedClasses.put(name, bean.getClass());
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (name == null) { // an application object that Spring only initialises
            return bean;
        }
        if (bean instanceof FactoryBean) {
            factories.add(name);
        } else if (factories.contains(name)) {
            productClasses.put(name, AopProxyUtils.ultimateTargetClass(bean));
        }
        return bean;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    /** Returns a bean's class before any wrapping; empty until the bean is created. */
    Optional<Class<?>> unwrappedClassOf(String name) {
        return Optional.ofNullable(unwrappedClasses.get(name));
    }

    /** Empty unless the named bean is a factory that has created its object. */
    Optional<Class<?>> productClassOf(String name) {
        return Optional.ofNullable(productClasses.get(name));
    }
}
