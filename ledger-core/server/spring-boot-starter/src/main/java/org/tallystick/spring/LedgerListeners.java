package org.tallystick.spring;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.Metrics;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.node.SettingException;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.TaskWarnings;

/** Finds the {@link LedgerEventListener}s. They stop after the web server, and before the node and the database close. */
final class LedgerListeners implements SmartLifecycle, LedgerMeters.Source {
    private static final int MAX_NAME_LENGTH = 100; // the column width

    /** Lower than the web server's phases, so listeners start before it and stop after it. */
    static final int PHASE = DEFAULT_PHASE - 4_096;

    private final ConfigurableListableBeanFactory beans;
    private final LedgerClient ledger;
    private final ListenerWarnings warnings;
    private final BeanClasses classes;
    private final Map<Class<?>, Boolean> hasListenersCache =
            new ConcurrentHashMap<>(); // a bean may be created per request
    private volatile Run run;

    /** The listeners for one start/stop cycle. */
    private final class Run {
        final CountDownLatch stopping = new CountDownLatch(1);
        final NodeRuntime threads = new SystemRuntime(
                "tallystick-listener",
                ledger instanceof Ledger node ? node.operations().taskWarnings() : new TaskWarnings());
        private final Set<String> beanNames = new HashSet<>(); // guarded by this, as are the fields below
        private final Set<String> names = new HashSet<>();
        private ListenerPositions positions;

        /** Creates a runner for each listener of a bean, keyed by name; empty if the bean is already served. */
        synchronized Map<String, ListenerRunner> runnersOf(String beanName, Object bean) {
            Map<String, ListenerRunner> runners = new LinkedHashMap<>();
            if (beanNames.contains(beanName)) {
                return runners;
            }
            if (positions == null) { // resolved lazily: an application without listeners needs no database
                positions = findPositions();
            }
            ListenerRunner.ListenerContext surroundings =
                    new ListenerRunner.ListenerContext(positions, warnings, stopping);
            listenersOf(AopProxyUtils.ultimateTargetClass(bean)).forEach((method, listener) -> {
                String name = listener.value();
                boolean isTaken = names.contains(name) || runners.containsKey(name);
                if (name.isBlank() || name.length() > MAX_NAME_LENGTH || isTaken) {
                    throw new SettingException(
                            "give each @LedgerEventListener a name of its own, of at most 100 characters: " + name);
                }
                runners.put(name, ListenerRunner.of(ledger, listener, bean, method, surroundings));
            });
            beanNames.add(beanName);
            names.addAll(runners.keySet());
            return runners;
        }

        synchronized boolean serves(String beanName) {
            return beanNames.contains(beanName);
        }

        void launch(Map<String, ListenerRunner> runners) {
            runners.forEach((name, runner) -> threads.serial(name).execute(runner));
        }
    }

    LedgerListeners(
            ConfigurableListableBeanFactory beans,
            LedgerClient ledger,
            ListenerWarnings warnings,
            BeanClasses classes) {
        this.classes = classes;
        this.beans = beans;
        this.ledger = ledger;
        this.warnings = warnings;
        beans.addBeanPostProcessor(new LateListeners());
    }

    /** Starts listeners hidden by a lazy bean's declared type once that bean is created. No events are missed. */
    private final class LateListeners implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            Run now = run;
            if (now == null || !beans.containsBeanDefinition(name)) {
                return bean;
            }
            if (!ScopedProxyUtils.isScopedTarget(name) && hasListeners(AopProxyUtils.ultimateTargetClass(bean))) {
                requireSingleton(name);
                now.launch(now.runnersOf(name, bean));
            }
            requireNoneHidden(name, now);
            return bean;
        }
    }

    @Override
    public void start() {
        Run next = new Run();
        Map<String, ListenerRunner> runners = new LinkedHashMap<>();
        int beansBefore;
        do { // creating one bean can create a lazy one, whose class is known only then
            beansBefore = beans.getSingletonCount();
            for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
                if (!ScopedProxyUtils.isScopedTarget(name) && hasListeners(typeOf(name))) {
                    requireSingleton(name);
                    runners.putAll(next.runnersOf(name, beans.getBean(name)));
                }
            }
        } while (beansBefore != beans.getSingletonCount());
        for (String name : beans.getBeanDefinitionNames()) {
            requireNoneHidden(name, next);
        }
        run = next;
        next.launch(runners);
    }

    /** The class of a bean behind its factory or proxy, without creating the bean; null if Spring cannot tell. */
    private Class<?> typeOf(String name) {
        Object created = beans.getSingleton(name);
        Optional<Class<?>> product = classes.productClassOf(name);
        if (product.isPresent()) {
            return product.get();
        }
        return AopUtils.isAopProxy(created)
                ? AopProxyUtils.ultimateTargetClass(created)
                : AutoProxyUtils.determineTargetClass(beans, name);
    }

    /** Fails for a listener hidden by its bean's wrapper, which would otherwise silently never be called. */
    private void requireNoneHidden(String name, Run found) {
        String declaredName = ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
        if (classes.unwrappedClassOf(name).filter(this::hasListeners).isPresent() && !found.serves(declaredName)) {
            throw new SettingException(
                    "a wrapper, an opaque proxy or a scope hides the @LedgerEventListener of the bean " + declaredName
                            + "; declare the bean as a singleton of its own class, and leave it unwrapped");
        }
    }

    private void requireSingleton(String name) {
        if (!beans.isSingleton(name)) {
            throw new SettingException("make the bean " + name + " a singleton: it has a @LedgerEventListener");
        }
    }

    private boolean hasListeners(Class<?> type) {
        return type != null && hasListenersCache.computeIfAbsent(type, LedgerListeners::declaresListeners);
    }

    /** Fails the start for any listener, in an application where none would be called. */
    static BeanPostProcessor rejectingAll(String alternative) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (declaresListeners(bean.getClass())) {
                    throw new SettingException(
                            "remove @LedgerEventListener from the bean " + name + ": " + alternative);
                }
                return bean;
            }
        };
    }

    static boolean declaresListeners(Class<?> type) {
        return !isOfSpring(type) && !listenersOf(type).isEmpty();
    }

    /** Spring's samples, and applications derived from them, have components in Spring's packages. */
    private static boolean isOfSpring(Class<?> type) {
        return type.getName().startsWith("org.springframework.")
                && !type.getName().startsWith("org.springframework.samples.");
    }

    private static Map<Method, LedgerEventListener> listenersOf(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<LedgerEventListener>)
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, LedgerEventListener.class));
        } catch (IllegalStateException | LinkageError e) {
            return Map.of(); // its methods reference a library that is not on the class path
        }
    }

    /**
     * Uses the application's database if Spring JDBC and a data source are present; otherwise the bean from
     * {@link InMemoryLedger}.
     */
    private ListenerPositions findPositions() {
        boolean hasJdbc = ClassUtils.isPresent(
                "org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader());
        Optional<ListenerPositions> inDatabase =
                hasJdbc ? JdbcListenerPositions.of(beans, ledger.chainId()) : Optional.empty();
        if (inDatabase.isPresent()) {
            return inDatabase.get();
        }
        return beans.getBeanProvider(ListenerPositions.class).stream()
                .findFirst()
                .orElseThrow(
                        () -> new SettingException("add spring-boot-starter-jdbc and one DataSource, or a primary one:"
                                + " a @LedgerEventListener keeps its position there"));
    }

    /** Returns the blocked listeners with their reasons. */
    Map<String, String> failing() {
        return warnings.byListener();
    }

    @Override
    public List<Metrics.Series> series() {
        return List.of(Metrics.Series.of(
                "tallystick_listeners_failing",
                "Listeners whose last attempt failed, or hangs",
                failing().size()));
    }

    /** Waits up to ten seconds for in-flight events. */
    @Override
    public void stop() {
        Run last = run;
        run = null;
        if (last != null) {
            last.stopping.countDown();
            last.threads.close();
        }
    }

    @Override
    public boolean isRunning() {
        return run != null;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
