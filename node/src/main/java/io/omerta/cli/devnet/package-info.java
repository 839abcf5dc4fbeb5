/**
 * {@code omerta devnet}: real nodes on this computer, and their comparison with the simulator.
 */
@NullMarked
package io.omerta.cli.devnet;

import org.jspecify.annotations.NullMarked;
