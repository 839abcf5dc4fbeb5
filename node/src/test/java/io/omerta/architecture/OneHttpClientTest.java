package io.omerta.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneHttpClientTest {
    private record WithNewClient(HttpClient client) {}

    private record WithOldClient(HttpURLConnection connection) {}

    @ParameterizedTest
    @ValueSource(classes = {WithNewClient.class, WithOldClient.class})
    void anotherUserBreaksTheRule(Class<?> user) {
        assertTrue(OneHttpClient.rule()
                .evaluate(new ClassFileImporter().importClasses(user))
                .hasViolation());
    }
}
