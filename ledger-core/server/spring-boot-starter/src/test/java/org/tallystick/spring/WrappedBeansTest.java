package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.spring.Hosts.awaitHealth;
import static org.tallystick.spring.Hosts.awaitNotes;
import static org.tallystick.spring.Hosts.ring;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.ProxyFactoryBean;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.contract.Contract;
import org.tallystick.model.ContractId;
import org.tallystick.node.SettingException;
import org.tallystick.projection.SqlProjection;

/** Whatever Spring wraps round a listener or a contract, no event is lost or handled twice. */
@Timeout(240)
@Tag("slow")
class WrappedBeansTest {
    @TempDir
    private Path directory;

    private DataSource database;

    @BeforeEach
    void createDatabase() {
        database = Hosts.h2(directory, "own");
    }

    private ApplicationContextRunner host() {
        return Hosts.inMemory()
                .withPropertyValues("tallystick.projection=false")
                .withBean(DataSource.class, () -> database)
                .withBean(JdbcTemplate.class, database);
    }

    /** Writes, and then fails the first time. */
    static class Clumsy {
        private final JdbcTemplate sql;
        private final AtomicBoolean hasFailed = new AtomicBoolean();

        Clumsy(JdbcTemplate sql) {
            this.sql = sql;
        }

        @LedgerEventListener("clumsy")
        @Transactional
        public void note(Bell.Rung rung) {
            sql.update("insert into notes values (?)", rung.number());
            if (!hasFailed.getAndSet(true)) {
                throw new IllegalStateException("a secret");
            }
        }
    }

    @EnableTransactionManagement(proxyTargetClass = true)
    static class WithTransactions {}

    @Test
    void theManagerOfAnotherDatabaseIsNotTrustedWithThePosition() {
        DataSource other = Hosts.h2(directory, "other");
        host().withBean(DataSourceTransactionManager.class, other)
                .withUserConfiguration(WithTransactions.class, Clumsy.class)
                .run(context -> {
                    ring(context, 1, 2);

                    awaitNotes(database, 1L, 2L);
                });
    }

    /** After its first commit a callback throws a checked exception, as Kotlin and Lombok allow. */
    record Mailer(JdbcTemplate sql) {
        @LedgerEventListener("mailer")
        void note(Bell.Rung rung) {
            sql.update("insert into notes values (?)", rung.number());
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    if (rung.number() == 1) {
                        Mailer.<RuntimeException>throwUndeclared(new IOException("no mail server"));
                    }
                }
            });
        }

        @SuppressWarnings("unchecked")
        private static <E extends Exception> void throwUndeclared(Exception checked) throws E {
            throw (E) checked;
        }
    }

    @Test
    void aCheckedExceptionOfATransactionsCallbackDoesNotEndTheListener() {
        host().withBean(Mailer.class).run(context -> {
            ring(context, 1, 2);

            awaitNotes(database, 1L, 2L);
        });
    }

    /** Reads a list within its transaction. */
    record Reader(JdbcTemplate sql, Ledger ledger) {
        @LedgerEventListener("reader")
        void note(Bell.Rung rung) {
            sql.update("insert into notes values (?)", rung.number());
            ledger.service(Projection.class)
                    .orElseThrow()
                    .list(new Projection.Selection(
                            new ContractId("bell"), "Rung", List.of(), Optional.empty(), false, Optional.empty(), 1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aListThroughATransactionAwareProxyUndoesNothingOfItsCaller(boolean wrapped) {
        DataSource aware = new TransactionAwareDataSourceProxy(database);
        DataSource proxy = wrapped ? new DelegatingDataSource(aware) : aware;
        Hosts.inMemory()
                .withBean(DataSource.class, () -> proxy)
                .withBean(JdbcTemplate.class, proxy)
                .withBean(Reader.class)
                .run(context -> {
                    ring(context, 1);

                    awaitNotes(database, 1L);
                });
    }

    @Test
    void aProjectionOfTheHostThatWouldEndItsCallersTransactionsEndsTheStart() {
        Hosts.inMemory()
                .withBean(SqlProjection.class, () -> SqlProjection.into(new TransactionAwareDataSourceProxy(database)))
                .run(context -> assertThat(context).getFailure().hasRootCauseInstanceOf(SettingException.class));
    }

    enum Meddling {
        SWALLOWS,
        RETRIES,
        SKIPS,
        CHANGES_THREAD,
        CHANGES_TRANSACTION
    }

    @Aspect
    static class Meddler {
        private final Meddling how;
        private final DataSource database;
        final AtomicBoolean meddles = new AtomicBoolean(true);

        Meddler(Meddling how, DataSource database) {
            this.how = how;
            this.database = database;
        }

        @Around(
                "execution(* org.tallystick.spring.WrappedBeansTest.Clumsy.*(..)) || target(org.tallystick.contract.Contract)")
        public Object around(ProceedingJoinPoint call) throws Throwable {
            if (!meddles.get()) {
                return call.proceed();
            }
            TransactionTemplate own = new TransactionTemplate(new DataSourceTransactionManager(database));
            own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            switch (how) {
                case SWALLOWS -> quietly(call);
                case RETRIES -> {
                    if (!quietly(call)) {
                        quietly(call);
                    }
                }
                case SKIPS -> {}
                case CHANGES_THREAD -> CompletableFuture.runAsync(() -> quietly(call));
                case CHANGES_TRANSACTION -> own.execute(status -> quietly(call));
            }
            return null;
        }

        private static boolean quietly(ProceedingJoinPoint call) {
            try {
                call.proceed();
                return true;
            } catch (Throwable e) {
                return false;
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void noAspectMakesAnEventCountAsHandledOrTouchesAContract(Meddling how) {
        Meddler meddler = new Meddler(how, database);
        host().withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class))
                .withBean(Meddler.class, () -> meddler)
                .withBean(Clumsy.class)
                .run(context -> {
                    assertThat(AopUtils.isAopProxy(context.getBean(Bell.class))).isFalse();
                    ring(context, 1);
                    if (how != Meddling.SWALLOWS && how != Meddling.RETRIES) {
                        awaitHealth(context, "The listener clumsy waits: an aspect");
                        awaitNotes(database);
                        meddler.meddles.set(false);
                    }

                    awaitNotes(database, 1L);
                });
    }

    /** Its method always returns, but its first commit fails, as a flush of JPA can. */
    static class Elsewhere {
        private final JdbcTemplate other;
        private final AtomicBoolean hasFailed = new AtomicBoolean();

        Elsewhere(DataSourceTransactionManager manager) {
            this.other = new JdbcTemplate(manager.getDataSource());
        }

        @LedgerEventListener("elsewhere")
        @Transactional
        public void note(Bell.Rung rung) {
            other.update("insert into notes values (?)", rung.number());
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    if (!hasFailed.getAndSet(true)) {
                        throw new IllegalStateException("no flush");
                    }
                }
            });
        }
    }

    @Aspect
    @Order(0)
    static class Outermost {
        @Around("execution(* org.tallystick.spring.WrappedBeansTest.Elsewhere.*(..))")
        public void around(ProceedingJoinPoint call) {
            Meddler.quietly(call);
        }
    }

    @Test
    void noAspectHidesAFailureOfAnotherAspect() {
        DataSource other = Hosts.h2(directory, "other");
        host().withBean(DataSourceTransactionManager.class, other)
                .withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class))
                .withUserConfiguration(WithTransactions.class, Outermost.class, Elsewhere.class)
                .run(context -> {
                    ring(context, 1, 2);

                    awaitNotes(other, 1L, 2L);
                });
    }

    /** Has two proxies, as with Spring Cloud's refresh scope: that of the scope, and behind it that of the aspects. */
    static class Refreshed {
        @Bean
        @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
        Clumsy clumsy(JdbcTemplate sql) {
            return new Clumsy(sql);
        }
    }

    @Test
    void noAspectBehindAScopeHidesAFailure() {
        host().withInitializer(context -> context.getBeanFactory().registerScope("refresh", new SimpleThreadScope()))
                .withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class))
                .withBean(Meddler.class, () -> new Meddler(Meddling.RETRIES, database))
                .withUserConfiguration(Refreshed.class)
                .run(context -> {
                    ring(context, 1);

                    awaitNotes(database, 1L);
                });
    }

    static class Manufactured {
        @Bean
        ProxyFactoryBean product(JdbcTemplate sql) {
            ProxyFactoryBean factory = new ProxyFactoryBean();
            factory.setTarget(new Hidden().hidden(sql));
            return factory;
        }

        @Bean
        String user(BeanFactory beans) {
            return beans.getBean("product").toString();
        }
    }

    @Test
    void theProductOfAFactoryBeanListens() {
        host().withUserConfiguration(Manufactured.class).run(context -> {
            ring(context, 1);

            awaitNotes(database, -1L);
        });
    }

    @Test
    void aProxyThatTheHostMakesOfAContractIsTakenOff() {
        Bell bell = new Bell();
        Contract<?> proxy = (Contract<?>) new ProxyFactory(new ProxyFactory(bell).getProxy()).getProxy();

        assertThat(ContractBeans.unwrap(List.of(proxy))).containsExactly(bell);
    }

    static class Plain {
        @LedgerEventListener("plain")
        public void hear(Bell.Rung rung) {}
    }

    @Async
    static class AsyncBase {}

    static class AsyncSuperclass extends AsyncBase {
        @LedgerEventListener("child")
        public void hear(Bell.Rung rung) {}
    }

    @Async
    static class AsyncSubclass extends Plain {}

    @Async
    @Retention(RetentionPolicy.RUNTIME)
    @interface Background {}

    interface InBackground {
        @Background
        void hear(Bell.Rung rung);
    }

    static class AsyncByInterface implements InBackground {
        @Override
        @LedgerEventListener("implementation")
        public void hear(Bell.Rung rung) {}
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    static class OwnTransaction extends Plain {}

    @jakarta.transaction.Transactional(jakarta.transaction.Transactional.TxType.NOT_SUPPORTED)
    static class NoTransaction extends Plain {}

    @Transactional(isolation = Isolation.SERIALIZABLE)
    static class OwnIsolation extends Plain {}

    @Scope("prototype")
    static class Prototype extends Plain {}

    static class AnswersLater {
        @LedgerEventListener("later")
        public CompletableFuture<Void> hear(Bell.Rung rung) {
            return new CompletableFuture<>();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                AsyncSuperclass.class,
                AsyncSubclass.class,
                AsyncByInterface.class,
                OwnTransaction.class,
                NoTransaction.class,
                OwnIsolation.class,
                Prototype.class,
                AnswersLater.class
            })
    void aListenerThatWouldLeaveItsTransactionEndsTheStart(Class<?> listener) {
        host().withUserConfiguration(listener)
                .run(context -> assertThat(context).getFailure().hasRootCauseInstanceOf(SettingException.class));
    }

    static class Hidden {
        @Bean
        Consumer<Bell.Rung> hidden(JdbcTemplate sql) {
            return new Consumer<>() {
                @Override
                @LedgerEventListener("hidden")
                public void accept(Bell.Rung rung) {
                    sql.update("insert into notes values (?)", -rung.number());
                }
            };
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWrapperThatHidesAListenerEndsTheStart(boolean ofSpring) {
        BeanPostProcessor wrapper = new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (!name.equals("hidden")) {
                    return bean;
                }
                ProxyFactory opaque = new ProxyFactory(bean);
                opaque.setOpaque(true);
                return ofSpring ? opaque.getProxy() : ((Consumer<?>) bean).andThen(rung -> {});
            }
        };
        host().withBean(BeanPostProcessor.class, () -> wrapper)
                .withUserConfiguration(Hidden.class)
                .run(context -> assertThat(context).getFailure().hasRootCauseInstanceOf(SettingException.class));
    }

    static class HiddenByScope {
        @Bean
        @Scope(value = "refresh", proxyMode = ScopedProxyMode.INTERFACES)
        Consumer<Bell.Rung> hidden(JdbcTemplate sql) {
            return new Hidden().hidden(sql);
        }
    }

    @Test
    void aScopedBeanWhoseDeclaredTypeHidesItsListenerCannotBeCreated() {
        host().withInitializer(context -> context.getBeanFactory().registerScope("refresh", new SimpleThreadScope()))
                .withUserConfiguration(HiddenByScope.class)
                .run(context -> assertThatThrownBy(() -> context.getBean("scopedTarget.hidden"))
                        .hasRootCauseInstanceOf(SettingException.class));
    }

    @Test
    void lazyBeansMissNoEvent() {
        host().withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .withUserConfiguration(Clumsy.class, Hidden.class)
                .run(context -> {
                    ring(context, 1);
                    awaitNotes(database, 1L);

                    context.getBean("hidden");

                    awaitNotes(database, -1L, 1L);
                });
    }
}
