package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DnsMessageTest {
    @Test
    void anAnswerHoldsWhatWasFound() {
        byte[] asked = DnsMessage.question("www.Example.org", DnsMessage.ADDRESS);
        DnsMessage question = DnsMessage.read(ByteBuffer.wrap(asked));
        assertNotNull(question);
        assertEquals("www.example.org", question.name());
        ByteBuffer answer = question.answer(DnsMessage.OK, List.of(0x01020304, 0x05060708));
        byte[] bytes = new byte[answer.remaining()];
        answer.get(bytes);
        assertEquals(List.of(0x01020304, 0x05060708), DnsMessage.addresses(asked, bytes));
    }

    @Test
    void anAnswerToAnotherQuestionHoldsNothing() {
        byte[] asked = DnsMessage.question("example.org", DnsMessage.ADDRESS);
        byte[] other = asked.clone();
        other[0]++;
        assertEquals(List.of(), DnsMessage.addresses(asked, other));
    }

    @Test
    void whateverComesIsReadOrRefused() {
        Random random = new Random(1);
        byte[] asked = DnsMessage.question("example.org", DnsMessage.ADDRESS);
        assertNull(DnsMessage.read(ByteBuffer.allocate(0)));
        for (int i = 0; i < 100_000; i++) {
            byte[] message = i % 2 == 0 ? asked.clone() : new byte[random.nextInt(40)];
            for (int j = 0; j < 1 + random.nextInt(4) && message.length > 0; j++) {
                message[random.nextInt(message.length)] = (byte) random.nextInt();
            }
            DnsMessage read = DnsMessage.read(ByteBuffer.wrap(message));
            assertEquals(read == null, DnsMessage.read(ByteBuffer.wrap(message)) == null);
            DnsMessage.addresses(asked, message);
        }
    }

    @Test
    void aNameIsNoOtherOneInDisguise() {
        for (char hidden : new char[] {'.', 0, ' ', '\\'}) {
            byte[] asked = DnsMessage.question("secret.example.net-.example.org", DnsMessage.ADDRESS);
            asked[12 + "-secret.example.net".length()] = (byte) hidden;

            assertNull(DnsMessage.read(ByteBuffer.wrap(asked)), "with character " + (int) hidden);
        }
        assertNotNull(DnsMessage.read(
                ByteBuffer.wrap(DnsMessage.question("_ldap._tcp.x-1.example.org", DnsMessage.ADDRESS))));
    }
}
