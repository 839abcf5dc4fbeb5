package io.omerta.http.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerReasonTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'type': 'error', 'error': {'type': 'busy', 'message': 'full'}} | full",
                "{'errors': [{'code': 'DENIED', 'message': 'no', 'detail': {'Type': 'repository'}}]} | no",
                "{'error': 'invalid_grant', 'error_description': 'expired'} | invalid_grant: expired",
                "{'detail': [{'loc': ['body', 'a'], 'msg': 'unknown', 'input': 'the prompt'}]} | body: a: unknown",
                "{'error': {'message': 'upstream', 'metadata': {'raw': 'too long'}}} | upstream: too long",
                "{'why': 'closed'} | {'why':'closed'}",
                "{'message': 'cut o | {'message': 'cut o",
                "'busy' | busy",
                "404 page not found | 404 page not found",
                "<html><style>p {}</style><h1>Gone</h1><p>for good</p> | Gone for good",
                "<?xml?><Error><Message>Expired</Message><Signature>abc</Signature></Error> | Expired",
                "<p>a&nbsp;&lt;b&gt; &#36;1&#x2F;&#27;c &copy; &amp;lt;</p> | a <b> $1/ c &copy; &lt;",
                "{} | ``",
                "`` | ``"
            })
    void theReasonIsFoundInABodyOfAnyShape(String body, String reason) {
        assertEquals(reason.replace('\'', '"'), ServerReason.of(body.replace('\'', '"'), List.of()));
    }

    @Test
    void aReasonIsOneBoundedLineWithoutControlCharacters() {
        assertEquals("a [2Jb c", ServerReason.of("{\"message\": \"a\\u001b[2Jb\\r\\n\\u202e\\u2028c\"}", List.of()));
        assertEquals("😀".repeat(400) + "...", ServerReason.of("😀".repeat(100_000), List.of()));
        assertEquals("[".repeat(400) + "...", ServerReason.of("[".repeat(100_000), List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "bad key=sk-0123456789!, bad key=[hidden]!",
        "the key ab is absent, the key [hidden] is absent",
        "got Bearer eyJh.bGci-0, got Bearer [hidden]",
        "Basic authentication is needed, Basic authentication is needed",
        "see https://ann:pw@a.test/x?sig=1&b=2 now, see https://[hidden]@a.test/x?[hidden] now"
    })
    void secretsAreHidden(String body, String reason) {
        assertEquals(reason, ServerReason.of(body, List.of("sk-0123456789", "ab", "")));
    }

    @Test
    void aSecretThatAPageHasEscapedIsHidden() {
        assertEquals("no [hidden]", ServerReason.of("<p>no pass&amp;word&#x2F;1</p>", List.of("pass&word/1")));
    }

    @Test
    void aSecretAtTheCutIsHiddenWhole() {
        URI address = URI.create("https://ann:pw@a.test/v1?key=" + "k".repeat(30));
        assertEquals(
                "x".repeat(390) + "[hidden]",
                ServerReason.of("x".repeat(390) + "k".repeat(30), ServerReason.secretsIn(address)));
        assertEquals("https://a.test/v1", ServerReason.shown(address));
    }
}
