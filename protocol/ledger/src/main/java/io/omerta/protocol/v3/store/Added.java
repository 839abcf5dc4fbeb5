package io.omerta.protocol.v3.store;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record's component, or a case of a sealed interface, that earlier stores did not have. A store converts their rows when it first
 * opens their table, and gives such a component null, false or an empty list.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Added {
    /** The first version of the history that has it. Release 0.5 has the one before the default. */
    int value() default 3;
}
