/**
 * The consumer's side of a machine's network: opens the sockets that the machine asks for, where the consumer's rules let it,
 * looks up names for it, records where it goes, and leads local connections to its ports.
 *
 * <p>Imports {@code node.tunnel}, {@code node.stream}, {@code node.guest} for the addresses, {@code node.file}, and Netty.
 */
@NullMarked
package io.omerta.node.egress;

import org.jspecify.annotations.NullMarked;
