/** Beacons and check results as every network's terms and chains store them. The rules of v1 are in {@code v1.health}. */
@NullMarked
package io.omerta.protocol.health;

import org.jspecify.annotations.NullMarked;
