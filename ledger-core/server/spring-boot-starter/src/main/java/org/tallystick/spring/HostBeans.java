package org.tallystick.spring;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Inspects beans reflectively by class and method name, because the libraries may be absent from the host application. */
final class HostBeans {
    private static final String TRANSACTION_AWARE =
            "org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy";

    private HostBeans() {}

    /** Whether a bean's class or any of its superclasses has the given name. */
    static boolean isA(Object bean, String className) {
        for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(className)) {
                return true;
            }
        }
        return false;
    }

    /** The result of a bean's {@code getDataSource()}, if it has that method. */
    static Optional<DataSource> dataSourceOf(Object bean) {
        return property(bean, "getDataSource", DataSource.class);
    }

    /** Returns the result of a bean's {@code getDefaultSchema()}, as declared by Liquibase. */
    static Optional<String> defaultSchemaOf(Object bean) {
        return property(bean, "getDefaultSchema", String.class).filter(name -> !name.isBlank());
    }

    /**
     * Unwraps a transaction-aware proxy. Transactions are bound to its target, and projection reads through the target do not
     * end the caller's transaction.
     */
    static DataSource withoutTransactionProxy(DataSource source) {
        return isA(source, TRANSACTION_AWARE)
                ? property(source, "getTargetDataSource", DataSource.class).orElse(source)
                : source;
    }

    /** Also unwraps a proxy nested in other wrappers, such as a SQL logger. Those wrappers are dropped too. */
    static DataSource withoutInnerTransactionProxy(DataSource source) {
        return unwrap(source, TRANSACTION_AWARE)
                .map(HostBeans::withoutTransactionProxy)
                .orElse(source);
    }

    /** Unwraps a data source to the named class, if it is or wraps an instance of it. */
    static Optional<DataSource> unwrap(DataSource source, String className) {
        try {
            Class<?> type = ClassUtils.forName(className, HostBeans.class.getClassLoader());
            return source.isWrapperFor(type) ? Optional.of((DataSource) source.unwrap(type)) : Optional.empty();
        } catch (ClassNotFoundException | SQLException | RuntimeException e) {
            return Optional.empty(); // class not present, or the data source (e.g. a routing one) cannot tell
        }
    }

    /** Returns the result of a bean's getter, if the getter exists and the result is of the given type. */
    static <T> Optional<T> property(Object bean, String getterName, Class<T> type) {
        Method getter = ReflectionUtils.findMethod(bean.getClass(), getterName); // includes protected methods
        if (getter == null) {
            return Optional.empty();
        }
        ReflectionUtils.makeAccessible(getter);
        return Optional.ofNullable(ReflectionUtils.invokeMethod(getter, bean))
                .filter(type::isInstance)
                .map(type::cast);
    }
}
