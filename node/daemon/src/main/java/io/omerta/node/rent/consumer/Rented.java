package io.omerta.node.rent.consumer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.machine.MachineSize;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A machine that a consumer has rented, as it is remembered across restarts.
 *
 * @param allow where it may go, see {@link io.omerta.node.egress.EgressRules#of}
 * @param network name of the private network that it has a place in; empty if it is alone
 * @param number its place there
 * @param sinceMillis when it was asked for, since 1970
 * @param userData see {@link io.omerta.node.egress.StartData}
 */
public record Rented(
        Hash session,
        PeerId provider,
        String image,
        MachineSize size,
        long microsPerHour,
        long seconds,
        List<String> allow,
        String network,
        int number,
        long sinceMillis,
        String userData) {
    private static final JsonMapper JSON = new JsonMapper();

    public Rented {
        allow = List.copyOf(allow);
    }

    /** By which people name it. */
    public String id() {
        return session.toHex().substring(0, 12);
    }

    static Path file(Path folder, Hash session) {
        return folder.resolve(session.toHex() + ".json");
    }

    /** On the disk before anything follows from it. */
    void write(Path folder) throws IOException {
        ObjectNode json = JSON.createObjectNode()
                .put("session", session.toHex())
                .put("provider", provider.toHex())
                .put("image", image)
                .put("cpus", size.cpus())
                .put("memory_bytes", size.memoryBytes())
                .put("scratch_bytes", size.scratchBytes())
                .put("micros_per_hour", microsPerHour)
                .put("seconds", seconds)
                .put("network", network)
                .put("number", number)
                .put("user_data", userData)
                .put("since_millis", sinceMillis);
        allow.forEach(json.putArray("allow")::add);
        try {
            DurableFile.writePrivate(file(folder, session), JSON.writeValueAsBytes(json));
        } catch (IOException e) {
            throw new IOException(
                    "nothing is rented, since " + folder + " cannot be written: " + FileTrouble.reason(e), e);
        }
    }

    public static List<Rented> readAll(Path folder) throws IOException {
        List<Rented> all = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Files.createDirectories(folder), "*.json")) {
            for (Path file : files) {
                all.add(read(file));
            }
        }
        return all;
    }

    static Rented read(Path file) throws IOException {
        JsonNode json = JSON.readTree(file.toFile());
        List<String> allow = new ArrayList<>();
        json.path("allow").forEach(place -> allow.add(place.asText()));
        try {
            return new Rented(
                    Hash.of(HexFormat.of().parseHex(json.path("session").asText())),
                    PeerId.of(HexFormat.of().parseHex(json.path("provider").asText())),
                    json.path("image").asText(),
                    new MachineSize(
                            json.path("cpus").asInt(),
                            json.path("memory_bytes").asLong(),
                            json.path("scratch_bytes").asLong()),
                    json.path("micros_per_hour").asLong(),
                    json.path("seconds").asLong(),
                    allow,
                    json.path("network").asText(),
                    json.path("number").asInt(),
                    json.path("since_millis").asLong(),
                    json.path("user_data").asText());
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": not a valid rental file: " + e.getMessage(), e);
        }
    }
}
