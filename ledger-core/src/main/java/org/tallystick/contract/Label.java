package org.tallystick.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Localised display text for a record, field or enum constant. Labels never affect execution. A contract can also define labels
 * by path with {@link RecordContract#labels}:
 *
 * <ul>
 *   <li>{@code Pay}: the sentence of a record. In it {@code {terms.until}} stands for a value, and {@code {sender}} for
 *       the sender. A nested record or a signed statement is shown by its own sentence.
 *   <li>{@code Pay.amount} or {@code Status.OPEN}: the word for one field, or for a value of an enum.
 *   <li>{@code amount}: the word for every field, table and unit of that name, and the title of a record {@code Amount}.
 *   <li>{@code admitted.true}: what a sentence says for a value of the boolean fields of that name.
 * </ul>
 */
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Label.List.class)
public @interface Label {
    /** The two-letter ISO 639-1 language code. */
    String in();

    /** The text, at most 500 characters. */
    String value();

    /** Container for repeated labels. */
    @Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
    @Retention(RetentionPolicy.RUNTIME)
    @interface List {
        /** The labels, one per language. */
        Label[] value();
    }
}
