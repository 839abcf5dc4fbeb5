package io.omerta.node.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;

/** The real server, with answers that a test gives. The test sees each request as JSON, with its defaults. */
public final class StandInServer {
    private StandInServer() {}

    public static OwnerServer open(Path socket, Routes.Lasting<JsonNode> handler) throws IOException {
        Routes routes = new Routes();
        Commands.all().values().stream()
                .filter(type -> type != NodeRequests.Alive.class)
                .forEach(type ->
                        routes.lasting(type, (request, client) -> handler.answer(Commands.write(request), client)));
        return OwnerServer.open(socket, routes);
    }

    /** @param handler gives the whole last line, with its {@code done} or {@code error} */
    public static OwnerServer ofLines(Path socket, Routes.Prompt<JsonNode> handler) throws IOException {
        return open(socket, (request, client) -> {
            client.write(handler.answer(request));
            client.hangUp();
            return null;
        });
    }
}
