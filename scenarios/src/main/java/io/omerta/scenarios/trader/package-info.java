/**
 * Groups of an economy that a language model or a program steers, and the JSON form of their strategies. It lives here because it joins
 * {@code sim.economics} with {@code sim.agents} and with child processes. See {@code docs/language-models.md}.
 */
@NullMarked
package io.omerta.scenarios.trader;

import org.jspecify.annotations.NullMarked;
