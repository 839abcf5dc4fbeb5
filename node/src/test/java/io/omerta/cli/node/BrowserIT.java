package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class BrowserIT {
    @Test
    void onMacOsTheTokenIsOnNoCommandLine(@TempDir Path folder) throws Exception {
        Browser browser = Browser.of("Mac OS X", Map.of()).orElseThrow();
        assertEquals(List.of("osascript"), browser.command());
        assertEquals(Optional.empty(), Browser.of("Mac OS X", Map.of("SSH_CONNECTION", "yes", "DISPLAY", ":10")));

        Path script = Files.createFile(folder.resolve("script"));
        new Browser(List.of("tee", script.toString()), browser.input()).open("http://127.0.0.1:1/#token=7");

        while (Files.size(script) == 0) {
            Thread.sleep(10);
        }
        assertEquals("open location \"http://127.0.0.1:1/#token=7\"\n", Files.readString(script));
    }
}
