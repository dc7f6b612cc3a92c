package org.tallystick.contract;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names further classes whose nested records belong to a {@link RecordContract}, so that a large contract can group its records
 * by subject. They are treated as if they were nested in the contract's class: events and reasons are part of the schema and
 * of the packaged code, and each call and query needs a handler.
 *
 * <p>The schema contains only the records' simple names, so it does not depend on the grouping. Other contracts address a query
 * by its class name, however, so a released query must stay in its group.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RecordGroups {
    /**
     * The groups, in any order. Each must be in the package of the annotated class; otherwise the contract's constructor throws
     * {@link IllegalArgumentException}.
     */
    Class<?>[] value();
}
