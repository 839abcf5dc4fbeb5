/**
 * The {@code omerta} program: the list of its commands, the manual, and what a user is told when a command fails. Each group
 * of commands has a package below, with one class for each command; {@code terminal}, {@code process} and {@code options} hold
 * what they share. Only these packages may import every module.
 */
@NullMarked
package io.omerta.cli;

import org.jspecify.annotations.NullMarked;
