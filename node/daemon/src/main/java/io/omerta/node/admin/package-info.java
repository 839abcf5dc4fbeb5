/**
 * Answers the requests of {@code node.api} that concern the node itself, such as {@code status}, or passes them to the
 * part in charge. Start at {@code NodeAdmin}.
 *
 * <p>Imports the parts of a running node, except {@code node.monitoring} and {@code node.service}. It sees that node as
 * an {@code AdministeredNode}.
 */
@NullMarked
package io.omerta.node.admin;

import org.jspecify.annotations.NullMarked;
