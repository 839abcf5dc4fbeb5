package io.omerta.http.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryRuleTest {
    @ParameterizedTest
    @CsvSource({
        "1,0,1000",
        "3,0,4000",
        "99,0,60000",
        "100,0,-1",
        "1,2500,2500",
        "3,20,4000",
        "1,90000,90000",
        "1,90001,-1"
    })
    void theWaitDoublesAndAServerCanLengthenItWithinTheBound(int failures, long asked, long expected) {
        assertEquals(
                expected, new RetryRule(100, 90_000).waitMillis(failures, asked).orElse(-1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "7 | '' | '' | 7000",
                "0.25 | '' | '' | 250",
                "7 | 1500 | '' | 1500",
                "Tue, 05 Mar 2030 10:00:30 GMT | '' | '' | 30000",
                "Tuesday, 05-Mar-30 10:00:30 GMT | '' | '' | 30000",
                "Tue Mar  5 10:00:30 2030 | '' | '' | 30000",
                "Tue, 05 Mar 2030 08:00:30 GMT | '' | Tue, 05 Mar 2030 08:00:25 GMT | 5000",
                "Tue, 05 Mar 2030 09:00:00 GMT | '' | '' | 0",
                "99999999999999999999999 | '' | '' | 31536000000",
                "-5 | '' | '' | 0",
                "soon | soon | soon | 0"
            })
    void retryAfterIsSecondsOrADateByTheServersClock(String value, String millis, String date, long expected) {
        Map<String, String> headers = Map.of("Retry-After", value, "Retry-After-Ms", millis, "Date", date);
        assertEquals(expected, RetryAfter.millis(headers::get, Instant.parse("2030-03-05T10:00:00Z")));
    }
}
