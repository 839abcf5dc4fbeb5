/**
 * When to repeat a request, and what to quote of an error. These classes open no socket and read no clock, so the simulator's agents
 * use them too.
 *
 * <p>Imports Jackson.
 */
@NullMarked
package io.omerta.http.rules;

import org.jspecify.annotations.NullMarked;
