package io.omerta.cli.agent;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.shell.GuestCommand;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cuts answers to {@link AnswerSize#TOKENS_MAX}, and keeps what it leaves out for {@code answer_read}. JSON stays JSON. */
final class LongAnswers {
    private static final int KEPT_CHARACTERS_MAX = 16 << 20;

    /** Below this, a note would be longer than what it replaces. */
    private static final int CUT_CHARACTERS_MIN = 200;

    private static final ObjectMapper JSON = new JsonMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final Map<String, String> kept = new LinkedHashMap<>();
    private long keptCharacters;

    /** The tools with answers and errors that fit, and the tool that reads the rest. */
    List<AgentTool> around(List<AgentTool> tools) {
        AgentTool reader = new AgentTool(
                "answer_read",
                "Reads what was left out of a long answer.",
                true,
                new ToolInput()
                        .text("id", "From the note in that answer.")
                        .optionalNumber("offset", 0, KEPT_CHARACTERS_MAX, "From the same note (default: 0)."),
                (arguments, say) -> read(arguments.text("id"), (int) arguments.number("offset", 0)));
        return Stream.concat(tools.stream().map(this::fitting), Stream.of(reader))
                .toList();
    }

    private AgentTool fitting(AgentTool tool) {
        return tool.with((arguments, say) -> {
            try {
                String answer = tool.action().run(arguments, say);
                return arguments.has(GuestTools.LENGTH) ? answer : fit(answer);
            } catch (ToolException | RentException | IOException e) {
                String message = String.valueOf(e.getMessage());
                if (fits(message)) {
                    throw e;
                }
                throw new ToolException(fit(message));
            }
        });
    }

    private static boolean fits(String text) {
        return AnswerSize.tokens(text) <= AnswerSize.TOKENS_MAX;
    }

    String fit(String answer) {
        if (fits(answer)) {
            return answer;
        }
        JsonNode whole = parsed(answer);
        String name = GuestCommand.newName().substring(0, 8);
        int characters = AnswerSize.most(AnswerSize.PIECE_BYTES, limit -> fits(new Cut(name, limit).text(whole)));
        Cut cut = new Cut(name, characters);
        String text = cut.text(whole);
        if (!fits(text)) { // an object with very many fields
            return fit("JSON, cut as text: " + answer);
        }
        cut.wholes.forEach(this::keep);
        return text;
    }

    private static JsonNode parsed(String answer) {
        try {
            JsonNode json = JSON.readTree(answer);
            return json.isContainerNode() ? json : new TextNode(answer);
        } catch (JsonProcessingException plainText) {
            return new TextNode(answer);
        }
    }

    /** Shortens each text and list to a limit. A text keeps both ends, since the reason for a failure comes last. */
    private static final class Cut {
        private final String name;
        private final int characters;
        private final Map<String, String> wholes = new LinkedHashMap<>();

        Cut(String name, int characters) {
            this.name = name;
            this.characters = Math.max(characters, CUT_CHARACTERS_MIN);
        }

        String text(JsonNode whole) {
            JsonNode shorter = of(whole);
            if (shorter instanceof ObjectNode object && !wholes.isEmpty()) {
                object.put("cut", true);
            }
            return shorter.isTextual() ? shorter.asText() : shorter.toString();
        }

        private JsonNode of(JsonNode value) {
            if (value.isObject()) {
                ObjectNode object = JSON.createObjectNode();
                value.forEachEntry((key, field) -> object.set(key, of(field)));
                return object;
            }
            if (value.isArray()) {
                return items(value);
            }
            return value.isTextual() && value.asText().length() > characters ? ends(value.asText()) : value;
        }

        private JsonNode ends(String text) {
            int head = boundary(text, characters / 2);
            int tail = boundary(text, text.length() - characters / 2);
            return new TextNode(text.substring(0, head) + "\n" + note(tail - head + " characters", text, head) + "\n"
                    + text.substring(tail));
        }

        private JsonNode items(JsonNode list) {
            ArrayNode first = JSON.createArrayNode();
            for (int length = 0; first.size() < list.size() && length < characters; ) {
                JsonNode item = of(list.get(first.size()));
                length += item.toString().length();
                first.add(item);
            }
            String rest = list.valueStream()
                    .skip(first.size())
                    .map(JsonNode::toString)
                    .collect(Collectors.joining("\n"));
            return rest.isEmpty() ? first : first.add(note(list.size() - first.size() + " entries", rest, 0));
        }

        private String note(String what, String whole, int offset) {
            String id = name + "-" + wholes.size();
            wholes.put(id, whole);
            return "[" + what + " are left out; call answer_read with id " + id + " and offset " + offset + "]";
        }
    }

    private static int boundary(String text, int at) {
        return at > 0 && at < text.length() && Character.isLowSurrogate(text.charAt(at)) ? at - 1 : at;
    }

    private synchronized void keep(String id, String text) {
        for (Iterator<String> oldest = kept.values().iterator();
                oldest.hasNext() && keptCharacters + text.length() > KEPT_CHARACTERS_MAX; ) {
            keptCharacters -= oldest.next().length();
            oldest.remove();
        }
        kept.put(id, text);
        keptCharacters += text.length();
    }

    synchronized String read(String id, int offset) {
        String text = kept.get(id);
        if (text == null) {
            throw new ToolException("this server keeps no answer \"" + id + "\"; repeat the call that gave it");
        }
        if (offset > text.length()) {
            throw new ToolException(
                    "offset " + offset + " is past the end; the text has " + text.length() + " characters");
        }
        int length = AnswerSize.mostFor(
                Math.min(AnswerSize.PIECE_BYTES, text.length() - offset),
                each -> text.substring(offset, offset + each));
        int end = boundary(text, offset + length);
        return text.substring(offset, end)
                + (end == text.length() ? "" : "\n... (go on with offset " + end + " of " + text.length() + ")");
    }
}
