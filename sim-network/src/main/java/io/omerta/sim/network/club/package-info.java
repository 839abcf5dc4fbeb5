/**
 * Clubs of honest full nodes, drawn from people's habits: daily hours, holidays, departures, lost disks and restores. {@code ClubPlan} draws a club and
 * {@code ClubModel} runs it; {@code ClubLedgers} adds the nodes and their audit. May import
 * {@code session}.
 */
@NullMarked
package io.omerta.sim.network.club;

import org.jspecify.annotations.NullMarked;
