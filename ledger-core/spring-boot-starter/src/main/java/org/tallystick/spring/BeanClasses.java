package org.tallystick.spring;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;

/** Notes the classes of beans before they are wrapped, and of what factory beans make. An interface can hide their listeners. */
final class BeanClasses implements BeanPostProcessor, PriorityOrdered {
    private final Set<String> factories = ConcurrentHashMap.newKeySet();
    private final Map<String, Class<?>> classes = new ConcurrentHashMap<>();
    private final Map<String, Class<?>> unwrapped = new ConcurrentHashMap<>();

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (name != null) {
            unwrapped.put(name, bean.getClass());
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (name == null) { // an object of the host that Spring only initialises
            return bean;
        }
        if (bean instanceof FactoryBean) {
            factories.add(name);
        } else if (factories.contains(name)) {
            classes.put(name, AopProxyUtils.ultimateTargetClass(bean));
        }
        return bean;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    /** The class that a bean had before any wrapper; empty until it is created. */
    Optional<Class<?>> unwrappedClassOf(String name) {
        return Optional.ofNullable(unwrapped.get(name));
    }

    /** Empty unless the bean with a name is a factory that has made its product. */
    Optional<Class<?>> productClassOf(String name) {
        return Optional.ofNullable(classes.get(name));
    }
}
