package io.omerta.protocol.explore.symmetry;

import io.omerta.protocol.explore.state.Flight;
import io.omerta.protocol.explore.state.Reactions;

/** For each letter of a {@link Flight}, how many are before it on the way from the same sender to the same recipient. */
final class ChannelPlaces {
    private final Reactions reactions;

    /** By sender and recipient; all 0 between two flights. */
    private final int[] counts = new int[Long.SIZE * Long.SIZE];

    private int[] channels = {};
    private int[] places = {};

    ChannelPlaces(Reactions reactions) {
        this.reactions = reactions;
    }

    /** From now on it tells of this flight. */
    void take(long[] flight) {
        if (places.length < flight.length) {
            places = new int[2 * flight.length];
            channels = new int[places.length];
        }
        for (int i = 0; i < flight.length; i++) {
            channels[i] = reactions.letter(Flight.number(flight[i])).from().place() * Long.SIZE + Flight.to(flight[i]);
            places[i] = counts[channels[i]]++;
        }
        for (int i = 0; i < flight.length; i++) {
            counts[channels[i]] = 0;
        }
    }

    int of(int letter) {
        return places[letter];
    }
}
