package io.omerta.node.market;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RentedOutTextTest {
    private static List<String> lines(String answer) throws IOException {
        return RentedOutText.lines(new JsonMapper().readTree(answer), key -> key + " name");
    }

    @Test
    void theOwnerSeesNoticesWithoutTheConsumersAdviceAndTheQueueInOrder() throws IOException {
        assertEquals(List.of("the VM 1 ends in 9 s", "waiting for a VM, in this order: b name, a name"), lines("""
                        {"machines": [{}, {"notice": {"text": "the VM 1 ends in 9 s; release it sooner if you can"}}],
                         "waiting": [{"consumer": "b"}, {"consumer": "a"}]}"""));
    }

    @Test
    void anAnswerOfAnOlderNodeHasNeither() throws IOException {
        assertEquals(List.of(), lines("{\"machines\": [{}]}"));
    }
}
