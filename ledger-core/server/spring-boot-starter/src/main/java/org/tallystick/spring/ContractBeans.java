package org.tallystick.spring;

import java.util.List;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.tallystick.contract.Contract;
import org.tallystick.node.SettingException;

/** Prevents contract beans from being proxied, because contract code is read from the bean's class. */
final class ContractBeans implements BeanPostProcessor, PriorityOrdered {
    /** Returning null leaves the bean unchanged and skips the remaining post-processors, including all that create proxies. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof Contract ? null : bean;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Unwraps contracts that the host application has proxied itself. */
    static List<Contract<?>> unwrap(List<Contract<?>> beans) {
        return beans.stream().<Contract<?>>map(ContractBeans::unwrap).toList();
    }

    private static Contract<?> unwrap(Contract<?> bean) {
        if (!AopUtils.isAopProxy(bean)) {
            return bean;
        } else if (AopProxyUtils.getSingletonTarget(bean) instanceof Contract<?> target) {
            return unwrap(target);
        }
        throw new SettingException(
                "make the contract " + AopUtils.getTargetClass(bean).getName() + " a singleton bean without a scope");
    }
}
