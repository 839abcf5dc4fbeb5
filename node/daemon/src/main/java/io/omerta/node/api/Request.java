package io.omerta.node.api;

/** A record that {@link Commands} lists. Its components are the fields of the request, as {@link Binding} describes. */
public interface Request {}
