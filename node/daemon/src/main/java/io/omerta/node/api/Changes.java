package io.omerta.node.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks the map that takes all other fields of a request. They are any of another record's fields, and get no defaults. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Changes {
    /** The record that they change. */
    Class<? extends Record> value();
}
