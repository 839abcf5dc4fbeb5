package io.omerta.cli.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** An image that a tool shows to the model, in one of the formats that models accept. */
record Picture(String mediaType, String base64) {
    private static final Map<String, String> SIGNATURES = Map.of(
            "image/png",
            "\\x89PNG",
            "image/jpeg",
            "\\xFF\\xD8\\xFF",
            "image/gif",
            "GIF8[79]a",
            "image/webp",
            "RIFF....WEBP");

    /** Gives the picture that a call asks for, if it asks for one. */
    interface Source {
        Optional<Picture> find(ToolArguments arguments) throws IOException;
    }

    static Picture of(String path, byte[] content) {
        String start = new String(content, 0, Math.min(12, content.length), StandardCharsets.ISO_8859_1);
        return SIGNATURES.entrySet().stream()
                .filter(each -> start.matches("(?s)" + each.getValue() + ".*"))
                .map(each -> new Picture(each.getKey(), Base64.getEncoder().encodeToString(content)))
                .findFirst()
                .orElseThrow(() ->
                        new ToolException(path + " is not a PNG, JPEG, GIF or WebP image; read it without as_image"));
    }
}
