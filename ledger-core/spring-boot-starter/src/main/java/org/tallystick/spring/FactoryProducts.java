package org.tallystick.spring;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;

/** Notes the classes of what factory beans make. A factory may name only an interface, which hides the listeners of its product. */
final class FactoryProducts implements BeanPostProcessor, PriorityOrdered {
    private final Set<String> factories = ConcurrentHashMap.newKeySet();
    private final Map<String, Class<?>> classes = new ConcurrentHashMap<>();

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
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

    /** Empty unless the bean with a name is a factory that has made its product. */
    Optional<Class<?>> classOf(String name) {
        return Optional.ofNullable(classes.get(name));
    }
}
