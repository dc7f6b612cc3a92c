package org.tallystick.internal.common.schema;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that a built-in contract gained with a protocol version. Earlier {@linkplain BuiltInVersions#versionIn versions}
 * of the contract omit it, so that their schemas, which are ledger state, stay as they are.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SinceProtocol {
    /** The first protocol version that has the record. */
    int value();
}
