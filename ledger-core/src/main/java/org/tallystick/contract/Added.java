package org.tallystick.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an {@code Optional} field that was appended to a record after its first release:
 *
 * <pre>{@code
 * record Asset(String owner, long value, @Added Optional<String> note) {}
 * }</pre>
 *
 * <p>An empty added field takes no bytes. Values of earlier versions therefore read as empty there, and keep their bytes, hashes
 * and signatures. Classes without the field read every value in which it is empty, and reject the others.
 *
 * <p>Added fields come after all other fields, and keep the annotation in all later versions. A table's key cannot have one, nor
 * can a record that an index contains as a whole.
 */
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Added {}
