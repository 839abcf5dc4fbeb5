/**
 * {@code omerta machine}: the commands that rent a machine, use it and give it back.
 */
@NullMarked
package io.omerta.cli.machine;

import org.jspecify.annotations.NullMarked;
