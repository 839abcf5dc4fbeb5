/** Asks a program or a language model one question after another, for the owners of nodes and for traders. */
@NullMarked
package io.omerta.scenarios.asking;

import org.jspecify.annotations.NullMarked;
