package io.omerta.http.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the body of an error into one line that is safe to print: bounded, and without control characters or secrets. */
public final class ServerReason {
    /** How much of a body is looked at, in bytes or characters. */
    public static final int BODY_MAX = 64 << 10;

    private static final int CHARACTERS_MAX = 400;

    /** A shorter secret, such as the dummy key of a local server, may be part of an ordinary word. */
    private static final int DISTINCT_SECRET_MIN = 8;

    private static final int QUERY_SECRET_MIN = 20;
    private static final String HIDDEN = "[hidden]";
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** Where servers put their reason, at any depth. Other fields are left out, because some repeat the whole request. */
    private static final List<String> FIELDS = List.of(
            "loc",
            "error",
            "errors",
            "message",
            "msg",
            "error_description",
            "detail",
            "details",
            "metadata",
            "raw",
            "param");

    private static final Pattern XML_MESSAGE = Pattern.compile("<Message>([^<]+)</Message>");
    private static final Pattern MARKUP = Pattern.compile("(?is)<(style|script)\\b.*?(?:</\\1>|\\z)|<[^<>]*>");

    private static final Pattern ENTITY = Pattern.compile("&(?:([a-z]{2,4})|#([0-9]{1,5})|#x(\\p{XDigit}{1,4}));");
    private static final Map<String, String> NAMED =
            Map.of("amp", "&", "lt", "<", "gt", ">", "quot", "\"", "apos", "'", "nbsp", " ");

    /** The value of an authorization header, and the login or query of an address. */
    private static final Pattern CREDENTIALS = Pattern.compile(
            "(?<=\\b(?:Bearer|Basic) )(?![a-z]{1,14}\\b)[\\w.~+/=-]{8,}|(?<=://)[^\\s/@]+(?=@)|(?<=[\\w/]\\?)[\\w.-]+=[^\\s\"']*");

    private ServerReason() {}

    /**
     * The message of a JSON or XML error, the text of a page, or else the start of the body. Empty if the body says nothing.
     *
     * @param secrets what the request carried, which a server may repeat
     */
    public static String of(String body, Collection<String> secrets) {
        String start = body.substring(0, Math.min(body.length(), BODY_MAX))
                .replace("\uFEFF", "")
                .strip();
        if (start.startsWith("<")) {
            Matcher message = XML_MESSAGE.matcher(start);
            String text =
                    message.find() ? message.group(1) : MARKUP.matcher(start).replaceAll(" ");
            return line(ENTITY.matcher(text).replaceAll(found -> Matcher.quoteReplacement(character(found))), secrets);
        }
        try {
            JsonNode json = JSON.readTree(start);
            List<String> parts = new ArrayList<>();
            collect(json, parts);
            return line(parts.isEmpty() && !json.isEmpty() ? json.toString() : String.join(": ", parts), secrets);
        } catch (JsonProcessingException notJson) {
            return line(start, secrets);
        }
    }

    private static String character(MatchResult entity) {
        if (entity.group(1) != null) {
            return NAMED.getOrDefault(entity.group(1), entity.group());
        }
        return Character.toString(
                entity.group(2) != null ? Integer.parseInt(entity.group(2)) : Integer.parseInt(entity.group(3), 16));
    }

    private static void collect(JsonNode json, List<String> parts) {
        if (json.isArray()) {
            json.forEach(element -> collect(element, parts));
        } else if (json.isObject()) {
            FIELDS.forEach(field -> collect(json.path(field), parts));
        } else if (json.isTextual()
                && !json.asText().isBlank()
                && parts.stream().noneMatch(part -> part.contains(json.asText()))) {
            parts.add(json.asText());
        }
    }

    /** The same for any other text that a server may have influenced. */
    public static String line(String text, Collection<String> secrets) {
        String line = text;
        for (String secret : secrets.stream()
                .filter(secret -> !secret.isBlank())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList()) {
            line = secret.length() >= DISTINCT_SECRET_MIN
                    ? line.replace(secret, HIDDEN)
                    : line.replaceAll("(?<![\\w-])" + Pattern.quote(secret) + "(?![\\w-])", HIDDEN);
        }
        line = CREDENTIALS
                .matcher(line.replaceAll("[\\p{C}\\p{Z}]+", " ").strip())
                .replaceAll(HIDDEN);
        return line.codePointCount(0, line.length()) <= CHARACTERS_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(0, CHARACTERS_MAX)) + "...";
    }

    /** The values of an address's query that are long enough to be a key or a signature. */
    public static List<String> secretsIn(URI address) {
        return Pattern.compile("&")
                .splitAsStream(
                        Objects.toString(address.getRawQuery(), "") + "&" + Objects.toString(address.getQuery(), ""))
                .map(pair -> pair.substring(pair.indexOf('=') + 1))
                .filter(value -> value.length() >= QUERY_SECRET_MIN)
                .toList();
    }

    /** An address without its login and query. */
    public static String shown(URI address) {
        return address.getScheme() + "://"
                + Objects.toString(address.getRawAuthority(), "").replaceFirst(".*@", "")
                + Objects.toString(address.getRawPath(), "");
    }
}
