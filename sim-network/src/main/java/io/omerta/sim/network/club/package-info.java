/**
 * Clubs of honest full nodes, drawn from people's habits: daily hours, holidays, departures, lost disks and restores. {@code ClubPlan} draws a club and
 * {@code ClubModel} runs it; {@code V3Club} and {@code V2Club} add the nodes and the audit of their version. May import
 * {@code session}.
 */
@NullMarked
package io.omerta.sim.network.club;

import org.jspecify.annotations.NullMarked;
