package io.omerta.protocol.money.books;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JuryTest {
    private static PeerId peer(int number) {
        return PeerId.of(Hash.ofWords(0, 0, 0, number).toByteArray());
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource({
        "yyyy----------------, 20, true, a fifth is enough",
        "yyy-----------------, 20, false, less is not even if nobody else is awake",
        "yyyynnnn------------, 20, false, a tie finds nothing",
        "yyyynnnaaaaaaaaaaaaa, 20, true, who abstains is not against",
        "-yyyy---------------, 9000, true, a great partner that is gone blocks nothing",
        "nyyyy---------------, 9000, false, but its no has all its weight",
        "yaa, 9000, false, one voice is not enough",
        "yy-, 20, false, three must answer",
        "yyn, 20, true, two of three are enough"
    })
    void findsByBeliefAmongThoseWhoAnswer(String votes, long firstCredits, boolean isFound, String why) {
        Map<PeerId, Long> belief = new LinkedHashMap<>();
        Map<PeerId, Character> answers = new LinkedHashMap<>();
        for (int i = 0; i < votes.length(); i++) {
            PeerId member = peer(i);
            belief.put(member, 1_000_000 * (i == 0 ? firstCredits : 20));
            if (votes.charAt(i) != '-') {
                answers.put(member, votes.charAt(i));
            }
        }
        assertEquals(isFound, new Jury(belief, 3, true).finds(answers, vote -> vote == 'y', vote -> vote == 'n'), why);
    }

    @Test
    void theYesOfOneAnchorNeedsNoFurtherAnswersButMustOutweighTheOthers() {
        Map<PeerId, Long> belief = Map.of(peer(1), 20L, peer(2), 20L, peer(3), 50L);
        Jury one = new Jury(belief, 3, true).anchoredBy(List.of(peer(1)));
        Jury two = one.anchoredBy(List.of(peer(1), peer(2)));

        assertTrue(one.finds(Map.of(peer(1), true), yes -> yes, any -> true));
        assertFalse(one.finds(Map.of(peer(3), true), yes -> yes, any -> true));
        assertFalse(one.finds(Map.of(peer(1), true, peer(3), false), yes -> yes, any -> true));
        assertTrue(two.finds(Map.of(peer(1), true), yes -> yes, any -> true));
    }
}
