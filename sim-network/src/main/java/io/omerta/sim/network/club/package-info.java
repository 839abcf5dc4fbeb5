/**
 * Clubs of honest full nodes, drawn from people's habits: daily hours, holidays, departures, lost disks and restores. May import
 * {@code session}.
 */
@NullMarked
package io.omerta.sim.network.club;

import org.jspecify.annotations.NullMarked;
