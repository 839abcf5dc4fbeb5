/**
 * Asks the home router to forward a port, by PCP, NAT-PMP or UPnP. {@link io.omerta.node.portmap.PortMapper} is the entry point. All I/O
 * is in {@code DefaultGateway} and {@code RouterHttp}. Imports no other package of the node.
 */
@NullMarked
package io.omerta.node.portmap;

import org.jspecify.annotations.NullMarked;
