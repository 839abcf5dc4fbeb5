package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;

/** Reads the pages in {@code docs}, for tests that do what they show. */
public final class Manual {
    private Manual() {}

    /** The page {@code file.md}, or for {@code file.md#anchor} that section with its subsections. */
    public static String read(String reference) throws IOException {
        String[] parts = reference.split("#", 2);
        String page = Files.readString(Project.ROOT.resolve("docs").resolve(parts[0]));
        return parts.length == 1 ? page : section(page, parts[1]);
    }

    /** The anchor that a Git host gives a heading. */
    static String anchor(String heading) {
        return heading.replaceAll("^#+ +|[^\\p{L}\\d _-]", "").replace(' ', '-').toLowerCase(Locale.ROOT);
    }

    private static String section(String page, String anchor) {
        StringBuilder section = new StringBuilder();
        boolean isCode = false;
        int level = 0;
        for (String line : page.lines().toList()) {
            isCode ^= line.startsWith("```");
            int depth = !isCode && line.matches("#+ .*") ? line.indexOf(' ') : 0;
            if (depth > 0 && depth <= level) {
                break;
            }
            if (depth > 0 && level == 0 && anchor(line).equals(anchor)) {
                level = depth;
            }
            if (level > 0) {
                section.append(line).append('\n');
            }
        }
        assertFalse(section.isEmpty(), "the page has no heading #" + anchor);
        return section.toString();
    }
}
