/**
 * The program as a process: which one it is, how it is started again, and how it ends when it is interrupted. Knows no
 * command.
 */
@NullMarked
package io.omerta.cli.process;

import org.jspecify.annotations.NullMarked;
