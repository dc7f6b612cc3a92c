package org.tallystick.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;
import org.tallystick.node.SettingException;

/**
 * Invokes a listener method through its aspects, and verifies that it ran to completion on this thread and in the position's
 * transaction. No aspect can therefore cause an unhandled event to be marked as handled. Not thread-safe.
 */
final class ListenerMethod {
    private static final String TRANSACTIONAL = "org.springframework.transaction.annotation.Transactional";

    private final ListenerPositions positions;
    private final Object bean;
    private final Method method;
    private final boolean proxied;
    private volatile Call current;

    /** State of the in-flight call, modified only by its own thread. */
    private static final class Call {
        final Thread thread = Thread.currentThread();
        final Optional<Object> transaction;
        boolean returned;
        Throwable thrown;

        Call(Optional<Object> transaction) {
            this.transaction = transaction;
        }
    }

    /** Throws {@link SettingException} if the method can never work as part of the named listener. */
    ListenerMethod(String name, Object bean, Method declared, ListenerPositions positions) {
        requireSynchronous(name, declared, AopProxyUtils.ultimateTargetClass(bean));
        if (AopUtils.isAopProxy(bean) && !(bean instanceof Advised)) {
            throw new SettingException(
                    "do not make the proxy of the listener " + name + " opaque: its aspects could hide a failure");
        }
        this.positions = positions;
        this.proxied = bean instanceof Advised;
        if (!isReachable(declared, bean)) {
            throw new SettingException("the method " + declared.getName() + " of the listener " + name
                    + " must not be static, nor private or final in a bean with a proxy");
        }
        this.bean = bean instanceof Advised advised ? withVerification(advised) : bean;
        this.method = invocable(declared, this.bean);
        ReflectionUtils.makeAccessible(method);
    }

    /** Proxies do not delegate private methods, and subclass proxies do not delegate final methods either. */
    private static boolean isReachable(Method declared, Object bean) {
        int modifiers = declared.getModifiers();
        boolean bypassesProxy =
                Modifier.isPrivate(modifiers) || (Modifier.isFinal(modifiers) && AopUtils.isCglibProxy(bean));
        return !Modifier.isStatic(modifiers) && !(bean instanceof Advised && bypassesProxy);
    }

    /** A JDK proxy exposes methods of generic interfaces, such as {@code Consumer}, only with erased types. */
    private static Method invocable(Method declared, Object bean) {
        if (AopUtils.isJdkDynamicProxy(bean)) {
            for (Class<?> type : bean.getClass().getInterfaces()) {
                for (Method exposed : type.getMethods()) {
                    if (AopUtils.getMostSpecificMethod(exposed, declared.getDeclaringClass())
                            .equals(declared)) {
                        return exposed;
                    }
                }
            }
        }
        return AopUtils.selectInvocableMethod(declared, bean.getClass());
    }

    /** Fails startup for common mistakes; {@link #verifyInvocation} detects the rest at run time. */
    private static void requireSynchronous(String name, Method declared, Class<?> type) {
        MergedAnnotations ofMethod = MergedAnnotations.from(declared, SearchStrategy.TYPE_HIERARCHY);
        MergedAnnotations ofType = MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY);
        boolean leavesTransaction = propagation(ofMethod)
                .or(() -> propagation(ofType))
                .filter(how -> how.matches("REQUIRES_NEW|NOT_SUPPORTED|NEVER"))
                .isPresent();
        if (ofMethod.isPresent(Async.class) || ofType.isPresent(Async.class) || leavesTransaction) {
            throw new SettingException("remove @Async or the propagation from the listener " + name
                    + ", its class and their supertypes: it must run in the transaction of its position");
        } else if (requestsStrictIsolation(ofMethod.isPresent(TRANSACTIONAL) ? ofMethod : ofType)) {
            throw new SettingException(
                    "remove the isolation from the listener " + name
                            + ", and set it for the pool: the transaction of its position has begun before, and would ignore it");
        } else if (declared.getReturnType() != void.class) {
            throw new SettingException("make the method " + declared.getName() + " of the listener " + name
                    + " return void: its work must be done when it returns");
        }
    }

    private static boolean requestsStrictIsolation(MergedAnnotations annotations) {
        return annotations
                .get(TRANSACTIONAL)
                .getValue("isolation")
                .filter(level -> level.toString().matches("REPEATABLE_READ|SERIALIZABLE"))
                .isPresent();
    }

    private static Optional<String> propagation(MergedAnnotations annotations) {
        MergedAnnotation<?> ofSpring = annotations.get(TRANSACTIONAL);
        MergedAnnotation<?> ofJakarta = annotations.get("jakarta.transaction.Transactional");
        return ofSpring.getValue("propagation")
                .or(() -> ofJakarta.getValue("value"))
                .map(Object::toString);
    }

    /** Returns a proxy with the bean's aspects, a failure recorder after each, and the verifying advice before the target. */
    private Object withVerification(Advised original) {
        ProxyFactory copy = new ProxyFactory(original.getProxiedInterfaces());
        copy.setProxyTargetClass(AopUtils.isCglibProxy(original));
        copy.setExposeProxy(original.isExposeProxy());
        copy.setPreFiltered(original.isPreFiltered());
        for (Advisor advisor : original.getAdvisors()) {
            copy.addAdvisor(advisor);
            copy.addAdvice((MethodInterceptor) this::recordFailure);
        }
        copy.setTargetSource(original.getTargetSource());
        copy.addAdvice((MethodInterceptor) this::verifyInvocation);
        return copy.getProxy(original.getClass().getClassLoader());
    }

    /** Records an exception from the method or, afterwards, from an inner aspect, such as a failed commit to another database. */
    private Object recordFailure(MethodInvocation invocation) throws Throwable {
        try {
            return invocation.proceed();
        } catch (Throwable e) {
            if (isOfMethod(invocation)) {
                callOfThisThread().ifPresent(call -> call.thrown = e);
            }
            throw e;
        }
    }

    private boolean isOfMethod(MethodInvocation invocation) {
        return invocation.getMethod().getName().equals(method.getName());
    }

    private Optional<Call> callOfThisThread() {
        return Optional.ofNullable(current).filter(call -> call.thread.equals(Thread.currentThread()));
    }

    /** The innermost advice: checks that the call is still on the original thread and transaction, and records that it returned. */
    private Object verifyInvocation(MethodInvocation invocation) throws Throwable {
        if (!isOfMethod(invocation)) {
            return invocation.proceed(); // an aspect is calling another method of the bean
        }
        if (invocation.getThis() instanceof Advised inner) { // a scoped proxy's target can change between calls
            Object proxy = withVerification(inner);
            Method ofProxy = invocable(invocation.getMethod(), proxy);
            return AopUtils.invokeJoinpointUsingReflection(proxy, ofProxy, invocation.getArguments());
        }
        Call call = callOfThisThread()
                .filter(own -> own.transaction.equals(positions.transaction()))
                .orElseThrow(ListenerMethod::notRun);
        Object result = invocation.proceed();
        call.returned = true;
        return result;
    }

    private static ListenerException notRun() {
        return new ListenerException(
                "an aspect skips it, or moves it to another thread or transaction; exclude it from that aspect");
    }

    /** Rethrows any exception from the method or an aspect, even if another aspect swallowed it or retried. */
    void invoke(Object... arguments) {
        Call call = new Call(positions.transaction());
        current = call;
        try {
            ReflectionUtils.invokeMethod(method, bean, arguments);
        } finally {
            current = null;
        }
        if (call.thrown != null) {
            ReflectionUtils.rethrowRuntimeException(call.thrown);
        } else if (proxied && !call.returned) {
            throw notRun();
        }
    }
}
