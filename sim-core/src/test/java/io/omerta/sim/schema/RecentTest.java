package io.omerta.sim.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

class RecentTest {
    @Test
    void whatNobodyHasAskedForLongestGivesWay() {
        Recent<String, Integer> recent = new Recent<>(2);
        recent.keep("a", 1);
        recent.keep("b", 2);
        assertEquals(1, recent.find("a"));

        recent.keep("c", 3);

        assertNull(recent.find("b"));
        assertEquals(1, recent.find("a"));
        assertEquals(3, recent.find("c"));
    }
}
