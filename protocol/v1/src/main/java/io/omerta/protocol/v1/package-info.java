/** The native functions of protocol v1's transactions. */
@NullMarked
package io.omerta.protocol.v1;

import org.jspecify.annotations.NullMarked;
