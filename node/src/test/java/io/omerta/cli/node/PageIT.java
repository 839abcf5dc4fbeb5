package io.omerta.cli.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The owner's page in Chromium, for three Unix users and without guests. */
class PageIT {
    @Test
    void twoUsersFoundANetworkAndUseEveryControlWhileAThirdGetsNothing() throws Exception {
        PageStories.tell("controls.mjs", Path.of(".."));
    }

    @Test
    void theScriptsAndTheirTestsPassAStrictTypeCheck() throws Exception {
        Path tools = ClientTools.pageTests();
        List<Object> command = new ArrayList<>(List.of(("--allowJs --checkJs --noEmit --strict"
                        + " --noUnusedLocals --noUnusedParameters --noImplicitReturns --skipLibCheck --target es2022 --module preserve --types node")
                .split(" ")));
        command.add(0, ClientTools.tsc());
        Path page = Path.of("daemon/src/main/resources/io/omerta/node/page").toAbsolutePath();
        try (Stream<Path> scripts = Files.list(page);
                Stream<Path> tests = Files.list(tools)) {
            Stream.concat(scripts, tests)
                    .filter(file -> file.toString().matches(".*\\.m?js"))
                    .forEach(command::add);
        }
        ClientTools.run(tools, command.toArray());
    }
}
