/**
 * How every node comes to hold every statement. {@link io.omerta.protocol.v3.exchange.Exchange} has three means, from the fastest to
 * the surest:
 *
 * <ol>
 *   <li>It pushes each new statement along a {@code SpanningTree}, so that a node receives it about once.
 *   <li>It announces recent ids to one neighbour at a time. A neighbour that lacks some asks for them, gets pushes for a while,
 *       and announces them to all of its own neighbours.
 *   <li>It runs a {@code Reconciliation} when a link comes up, after a loss, and a day after a change.
 * </ol>
 *
 * <p>The first two follow Plumtree (Leitão, Pereira and Rodrigues, "Epidemic Broadcast Trees", 2007). Without changes nothing is sent.
 * In a large and busy network, {@code Batching} makes both less frequent.
 * Nothing here judges a statement. Imports {@code store} and {@code statement}.
 */
@NullMarked
package io.omerta.protocol.v3.exchange;

import org.jspecify.annotations.NullMarked;
