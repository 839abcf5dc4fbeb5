package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualLinksTest {
    private static final Path README = Project.ROOT.resolve("README.md");
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)#?([^)\\s]*)\\)");

    private record Link(Path file, String anchor) {}

    @Test
    void everyLinkLeadsToAFileAndHeading() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : published()) {
            for (Link link : links(page)) {
                if (!Files.exists(link.file())
                        || (!link.anchor().isEmpty() && !anchors(link.file()).contains(link.anchor()))) {
                    dead.add(
                            Project.ROOT.relativize(page) + " -> " + link.file().getFileName() + "#" + link.anchor());
                }
            }
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void theReadmeLeadsToContentsThatListEveryPage() throws IOException {
        Path contents = Project.ROOT.resolve("docs/contents.md");
        List<Path> unlisted = new ArrayList<>(pages());
        links(contents).forEach(link -> unlisted.remove(link.file()));
        assertEquals(List.of(contents), unlisted);
        assertTrue(links(README).contains(new Link(contents, "")));
    }

    /** The README and every page that links lead to from there. */
    private static List<Path> published() throws IOException {
        List<Path> found = new ArrayList<>(List.of(README));
        for (int next = 0; next < found.size(); next++) {
            for (Link link : links(found.get(next))) {
                if (link.file().toString().endsWith(".md")
                        && Files.exists(link.file())
                        && !found.contains(link.file())) {
                    found.add(link.file());
                }
            }
        }
        return found;
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Project.ROOT, 3)) {
            return files.filter(file ->
                            file.toString().endsWith(".md") && file.getParent().endsWith("docs"))
                    .toList();
        }
    }

    private static List<Link> links(Path page) throws IOException {
        return LINK.matcher(prose(page).replaceAll("`[^`]*`", ""))
                .results()
                .map(link -> new Link(
                        link.group(1).isEmpty()
                                ? page
                                : page.resolveSibling(link.group(1)).normalize(),
                        link.group(2)))
                .toList();
    }

    private static List<String> anchors(Path page) throws IOException {
        return prose(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(Manual::anchor)
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?ms)^```.*?^```", "");
    }
}
