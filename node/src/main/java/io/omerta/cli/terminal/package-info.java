/**
 * What a user sees of any command: its two channels, progress, tables and the exit code. Knows no command.
 */
@NullMarked
package io.omerta.cli.terminal;

import org.jspecify.annotations.NullMarked;
