package io.omerta.sim.network.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocietyTest {
    private static final int PEERS = 6;

    /** The network is divided from second 1,000 to second 2,000. */
    @ParameterizedTest
    @CsvSource({"999, 0, 5", "1000, 0, 2", "1500, 499, 2", "1500, 500, 5", "2000, 0, 5"})
    void nobodyIsAskedAcrossADivision(long seconds, long patience, long reached) {
        PaymentsSpec spec = new PaymentsSpec(
                1,
                new PaymentsSpec.Peers(0, 1, PEERS - 1, 1, 0, true, new PaymentsSpec.Naps(24, 0, 0)),
                new PaymentsSpec.News(30, false, 1000, 1000),
                new PaymentsSpec.Purchases(0, 1, 0),
                AttackSpec.NONE,
                0,
                Set.of());
        RandomStreams streams = new RandomStreams(1);
        List<String> ids =
                IntStream.range(0, PEERS).mapToObj(peer -> "n" + peer).toList();
        Society society = new Society(
                spec,
                PEERS,
                new Names(ids, streams.stream("names")),
                new AwakeTimes(spec.peers().naps(), PEERS, AwakeTimes.DAY, streams),
                streams);
        assertEquals(
                reached,
                IntStream.range(1, PEERS)
                        .filter(other -> society.meet(0, other, seconds, patience))
                        .count());
    }
}
