/**
 * {@code omerta doctor}: what a computer needs to simulate, and to rent or let machines.
 */
@NullMarked
package io.omerta.cli.doctor;

import org.jspecify.annotations.NullMarked;
