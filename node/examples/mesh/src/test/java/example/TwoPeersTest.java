package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TwoPeersTest {
    @Test
    void peersExchangeRequestsBeforeAndAfterARestart(@TempDir Path folder) throws Exception {
        List<String> lines = new ArrayList<>();

        TwoPeers.run(folder, lines::add);

        assertEquals(
                List.of(
                        "first received: hello",
                        "second received: welcome",
                        "second restarts",
                        "first received: hello again",
                        "second received: welcome back"),
                lines);
    }
}
