package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.file.DurableFile;
import io.omerta.node.file.FileTrouble;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.risk.RiskBudget;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The files {@code risk}, in JSON, and {@code complaints}, with one signed list on each line, in hexadecimal. Not thread-safe. */
final class RiskFiles {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int VERSION = 1;

    private final Path budgetFile;
    private final Path complaintsFile;
    private final Consumer<String> warn;

    /** Files whose last write has failed, of which the owner has been told. */
    private final Set<Path> unwritable = new LinkedHashSet<>();

    RiskFiles(Path folder, Consumer<String> warn) {
        this.budgetFile = folder.resolve("risk");
        this.complaintsFile = folder.resolve("complaints");
        this.warn = warn;
    }

    RiskBudget readBudget(RuleSet rules) {
        if (!Files.exists(budgetFile)) {
            return new RiskBudget(rules);
        }
        String why;
        try {
            JsonNode json = JSON.readTree(budgetFile.toFile());
            if (json.path("version").asInt() != VERSION) {
                throw new IllegalArgumentException("it is not of version " + VERSION);
            }
            Map<PeerId, RiskBudget.Experience> providers = new LinkedHashMap<>();
            field(json, "providers", "an object", JsonNode::isObject)
                    .forEachEntry((key, each) -> providers.put(
                            PeerId.ofHex(key),
                            new RiskBudget.Experience(
                                    integer(each, "failures_permille"),
                                    integer(each, "failures_in_a_row"),
                                    field(
                                                    each,
                                                    "failed_at_seconds",
                                                    "an integer",
                                                    time -> time.isInt() || time.isLong())
                                            .asLong(),
                                    field(each, "proven", "true or false", JsonNode::isBoolean)
                                            .asBoolean())));
            return new RiskBudget(rules, integer(json, "left_permille"), providers);
        } catch (IOException e) {
            why = FileTrouble.reason(e);
        } catch (IllegalArgumentException e) {
            why = String.valueOf(e.getMessage());
        }
        warn.accept(budgetFile + " cannot be read, so the node starts with a full budget for risk: " + why);
        return new RiskBudget(rules);
    }

    private static int integer(JsonNode json, String name) {
        return field(json, name, "an integer", JsonNode::isInt).asInt();
    }

    /** A missing number must not read as 0, which would be a spent budget or a forgiven failure. */
    private static JsonNode field(JsonNode json, String name, String kind, Predicate<JsonNode> isOfKind) {
        if (!isOfKind.test(json.path(name))) {
            throw new IllegalArgumentException("\"" + name + "\" must be " + kind);
        }
        return json.path(name);
    }

    /** @param restore says whether a list is genuine */
    void readComplaints(Predicate<ComplaintList> restore) {
        try {
            List<String> lines = Files.exists(complaintsFile)
                    ? Files.readAllLines(complaintsFile, StandardCharsets.ISO_8859_1)
                    : List.of();
            long damaged = lines.stream()
                    .filter(line -> !line.isBlank() && !isRestored(line.strip(), restore))
                    .count();
            if (damaged > 0) {
                warn.accept(
                        complaintsFile + ": " + damaged + " of " + lines.size()
                                + " lines are damaged or of another network; the node fetches its neighbours' complaints instead");
            }
        } catch (IOException e) {
            warn.accept(complaintsFile + " cannot be read, so the node fetches its neighbours' complaints instead: "
                    + FileTrouble.reason(e));
        }
    }

    private static boolean isRestored(String line, Predicate<ComplaintList> restore) {
        return line.length() % 2 == 0
                && line.chars().allMatch(HexFormat::isHexDigit)
                && ComplaintList.CODEC.parse(HexFormat.of().parseHex(line)) instanceof Parsed.Read<ComplaintList> read
                && restore.test(read.record());
    }

    /** Says whether it is on disk. */
    boolean write(RiskBudget budget) {
        ObjectNode json = JSON.createObjectNode().put("version", VERSION).put("left_permille", budget.leftPermille());
        ObjectNode providers = json.putObject("providers");
        budget.providers()
                .forEach((provider, each) -> providers
                        .putObject(provider.toHex())
                        .put("failures_permille", each.failuresPermille())
                        .put("failures_in_a_row", each.failuresInARow())
                        .put("failed_at_seconds", each.failedAtSeconds())
                        .put("proven", each.isProven()));
        return write(budgetFile, json.toPrettyString());
    }

    /** Says whether they are on disk. */
    boolean write(List<ComplaintList> lists) {
        return write(
                complaintsFile,
                lists.stream()
                        .map(list -> HexFormat.of().formatHex(ComplaintList.CODEC.encode(list)) + "\n")
                        .collect(Collectors.joining()));
    }

    private boolean write(Path file, String text) {
        try {
            DurableFile.write(file, text);
            unwritable.remove(file);
            return true;
        } catch (IOException e) {
            if (unwritable.add(file)) {
                warn.accept("what the node knows of failing providers cannot be saved: " + FileTrouble.describe(e));
            }
            return false;
        }
    }
}
