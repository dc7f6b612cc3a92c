package org.tallystick.spring;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.tallystick.api.Ledger;
import org.tallystick.node.SettingException;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.runtime.SystemRuntime;

/** Finds the {@link LedgerEventListener}s. They stop after the web server, and before the node and the database close. */
final class LedgerListeners implements SmartLifecycle {
    private final ConfigurableListableBeanFactory beans;
    private final Ledger ledger;
    private final Map<String, ListenerRunner> runners = new ConcurrentSkipListMap<>();
    private CountDownLatch stopping;
    private volatile NodeRuntime threads;

    LedgerListeners(ConfigurableListableBeanFactory beans, Ledger ledger) {
        this.beans = beans;
        this.ledger = ledger;
    }

    @Override
    public void start() {
        stopping = new CountDownLatch(1);
        runners.clear();
        for (String bean : beans.getBeanNamesForType(Object.class, false, false)) {
            Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
            if (type != null && !type.getName().startsWith("org.springframework.")) {
                listenersOf(type).forEach((method, listener) -> add(listener.value(), bean, method));
            }
        }
        threads = new SystemRuntime("tallystick-listener", (thread, thrown) -> {});
        runners.forEach((name, runner) -> threads.serial(name).execute(runner));
    }

    private static Map<Method, LedgerEventListener> listenersOf(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<LedgerEventListener>)
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, LedgerEventListener.class));
        } catch (IllegalStateException | LinkageError e) {
            return Map.of(); // its methods name a library that the host has left out
        }
    }

    private void add(String name, String bean, Method method) {
        if (name.length() > 100
                || runners.put(
                                name,
                                new ListenerRunner(name, beans.getBean(bean), method, ledger, positions(), stopping))
                        != null) {
            throw new SettingException(
                    "give each @LedgerEventListener a name of its own, of at most 100 characters: " + name);
        }
    }

    private ListenerPositions positions() {
        boolean jdbc = ClassUtils.isPresent(
                "org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader());
        return (jdbc ? ListenerPositions.InDatabase.of(beans, ledger.chainId()) : Optional.<ListenerPositions>empty())
                .or(() ->
                        beans.getBeanProvider(ListenerPositions.class).stream().findFirst())
                .orElseThrow(
                        () -> new SettingException(
                                "add spring-boot-starter-jdbc and a database: a @LedgerEventListener keeps its position there"));
    }

    /** The listeners whose last attempt failed, with the kind of exception. */
    Map<String, String> failing() {
        Map<String, String> all = new TreeMap<>();
        runners.forEach((name, runner) -> runner.problem.ifPresent(problem -> all.put(name, problem)));
        return all;
    }

    /** Lets the events in hand finish, for ten seconds. */
    @Override
    public void stop() {
        stopping.countDown();
        threads.close();
        threads = null;
    }

    @Override
    public boolean isRunning() {
        return threads != null;
    }

    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 4_096;
    }
}
