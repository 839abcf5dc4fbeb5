/** The health checks of protocol v1, as chains record them. */
@NullMarked
package io.omerta.protocol.v1.health;

import org.jspecify.annotations.NullMarked;
