package io.omerta.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.omerta.http.Http;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneHttpClientTest {
    private record WithNewClient(HttpClient client) {}

    private record WithOldClient(HttpURLConnection connection) {}

    /** The protocol and the simulator are left out to save time: {@link DeterminismBans} allows them no socket. */
    @Test
    void onlyTheHttpModuleUsesTheJdksClients() {
        JavaClasses ours = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(location -> !location.contains("-tests.jar"))
                .withImportOption(
                        location -> !location.contains("io/omerta/protocol/") && !location.contains("io/omerta/sim/"))
                .importPackages("io.omerta");
        assertTrue(ours.contain(Http.class) && ours.contain("io.omerta.scenarios.live.WebClient"));
        OneHttpClient.rule().check(ours);
    }

    @ParameterizedTest
    @ValueSource(classes = {WithNewClient.class, WithOldClient.class})
    void anotherUserBreaksTheRule(Class<?> user) {
        assertTrue(OneHttpClient.rule()
                .evaluate(new ClassFileImporter().importClasses(user))
                .hasViolation());
    }
}
