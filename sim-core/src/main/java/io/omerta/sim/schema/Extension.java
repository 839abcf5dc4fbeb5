package io.omerta.sim.schema;

import java.util.List;

/**
 * Something that a scenario can name: a kind of workload, of delay law, of fault. Each such place of the language is an
 * interface that extends this one. What implements it is found by {@link java.util.ServiceLoader}, so that it may come from
 * anybody's jar; it needs a public constructor without parameters.
 *
 * @param <T> what the kind's keys become
 */
public interface Extension<T> {
    /** The kinds that it adds: each with its name, what it is, and its keys. */
    List<UnionSchema.Kind<? extends T>> kinds();

    /** Whether another extension's kind replaces one of the same name here. A new built-in kind must not break older plug-ins. */
    default boolean yieldsItsNames() {
        return false;
    }
}
