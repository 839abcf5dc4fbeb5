/**
 * Clubs of full nodes, drawn from people's habits: daily hours, holidays, departures, lost disks and restores. {@code ClubPlan} draws a club,
 * {@code ClubParticipants} makes a world of it, and {@code ClubModel} wakes its owners and its audit. May import {@code world} and {@code session}.
 */
@NullMarked
package io.omerta.sim.network.club;

import org.jspecify.annotations.NullMarked;
