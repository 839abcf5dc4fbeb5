/**
 * SWIM (Das, Gupta and Motivala, "SWIM: scalable weakly-consistent infection-style process group membership protocol", DSN 2002):
 * members that find out who has failed, and tell each other on the messages that they send anyway.
 */
@NullMarked
package io.omerta.sim.network.swim;

import org.jspecify.annotations.NullMarked;
