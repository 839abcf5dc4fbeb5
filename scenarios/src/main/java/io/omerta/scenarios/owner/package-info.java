/** Programs that decide for the agents of full nodes: the lines that they read and write, and their processes. */
@NullMarked
package io.omerta.scenarios.owner;

import org.jspecify.annotations.NullMarked;
