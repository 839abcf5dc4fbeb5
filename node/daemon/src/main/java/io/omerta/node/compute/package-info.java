/**
 * The machines that a provider rents out: made when a session begins, asked for their signature while it lasts, and gone
 * when it has ended, also after a crash. How a machine is made is behind {@link io.omerta.node.compute.Machines}.
 *
 * <p>Imports {@code node.store} for the journal, {@code node.peer} for what becomes of sessions, and {@code protocol}.
 */
@NullMarked
package io.omerta.node.compute;

import org.jspecify.annotations.NullMarked;
