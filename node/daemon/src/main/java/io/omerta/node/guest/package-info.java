/**
 * The other end of a machine's network card: answers ARP, DHCP and ping, and ends the TCP connections and datagrams of the
 * machine, whose content goes to the consumer by {@code node.stream}. Nothing that the machine sends leads anywhere else.
 *
 * <p>The link to the machine loses nothing and keeps the order, so there is no congestion control and no reordering here.
 * Nothing reads a clock or a socket. Imports {@code node.stream}.
 */
@NullMarked
package io.omerta.node.guest;

import org.jspecify.annotations.NullMarked;
