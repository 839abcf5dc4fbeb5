package io.omerta.node.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.ops.NodeRefusedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PagePaymentsTest {
    private static final String FORM = new UUID(0, 1).toString();

    private final List<String> orders = new ArrayList<>();

    /** What the node does with the next commands; after these it calls the payment paid. */
    private final Queue<Supplier<String>> states = new ArrayDeque<>();

    private final PagePayments payments = new PagePayments(request -> {
        orders.add(request.path("command").asText() + " " + request.path("id").asText());
        return JsonNodeFactory.instance
                .objectNode()
                .put("state", states.isEmpty() ? "paid" : states.remove().get());
    });

    private String problem(String amount) throws InterruptedException {
        return payments.pay(FORM, "bob", amount).at("/problems/amount").asText();
    }

    @Test
    void aFormThatHasPaidRefusesAnotherAmount() throws Exception {
        states.add(() -> {
            throw new NodeRefusedException(
                    "nothing was paid: the id belongs to the payment of 7 credits to bob; give each payment an id of its own");
        });

        assertTrue(problem("8").contains("already paid 7"));
    }

    @Test
    void aWrongAmountLeavesTheFormUsable() throws Exception {
        assertTrue(problem("1,5").contains("comma"));
        assertEquals("", problem("1.5"));
        assertEquals(List.of("pay " + FORM), orders);
    }

    @Test
    void aFormThatWasRefusedCanPayLater() throws Exception {
        states.add(() -> {
            throw new NodeRefusedException("nothing was paid");
        });

        assertThrows(NodeRefusedException.class, () -> problem("7"));
        assertEquals("", problem("6"));
        assertEquals(Collections.nCopies(2, "pay " + FORM), orders);
    }

    /** The command "payment" would call it failed while it waits to be signed, and the page would offer to pay anew. */
    @Test
    void theOrderIsRepeatedWithItsId() throws Exception {
        states.add(() -> "signing");

        payments.pay(FORM, "bob", "7");
        payments.pay(FORM, "bob", "7");

        assertEquals(Collections.nCopies(3, "pay " + FORM), orders);
    }
}
