package io.omerta.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.process.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The archive of {@code ./mvnw -Ppackages verify}, unpacked outside the checkout. */
@EnabledIfSystemProperty(named = "omerta.staged", matches = ".+")
class PackageContentsIT {
    private static final String VERSION = BuildInfo.ofProcess().version();
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]+)[^)\\s]*\\)");
    private static final Pattern LOADED = Pattern.compile("<(?:script|img|link)\\b[^>]* (?:src|href)=\"([^\"]+)");
    private static final Pattern NOTICE = Pattern.compile("(?m)^(\\S+\\.jar)\n  licence: (.*)\n(  notice: )?");

    @TempDir
    static Path home;

    @BeforeAll
    static void unpack() throws Exception {
        run("tar", "-xzf", System.getProperty("omerta.staged") + ".tar.gz", "--strip-components=1");
    }

    @Test
    void aRunRecordsTheVersion() throws Exception {
        run("./omerta", "run", "scenarios/protocol/happy-path.yaml", "--replications", "1");

        assertEquals(
                VERSION,
                json("out/latest/manifest.json").at("/dependencies/omerta").asText());
    }

    @Test
    void noLinkOfTheManualLeavesThePackage() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : files(".*\\.md")) {
            LINK.matcher(Files.readString(page).replaceAll("(?ms)^```.*?^```|`[^`]*`", ""))
                    .results()
                    .filter(link -> !Files.exists(page.resolveSibling(link.group(1))))
                    .forEach(link -> dead.add(home.relativize(page) + " -> " + link.group(1)));
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void theSiteHasEveryPageAndLoadsOnlyItsOwnFiles() throws IOException {
        for (Path page : files("docs/.*\\.md")) {
            Path html = home.resolve("site/" + home.relativize(page).toString().replaceAll("md$", "html"));
            List<String> missing = LOADED.matcher(Files.readString(html))
                    .results()
                    .map(loaded -> loaded.group(1))
                    .filter(file -> !Files.exists(html.resolveSibling(file)))
                    .toList();
            assertEquals(List.of(), missing, html.toString());
        }
    }

    @Test
    void theSiteSearchesAndDrawsDiagramsFromTheDisk(@TempDir Path profile) throws Exception {
        assertTrue(shown("search.html?q=how+do+I+restore+backups", profile)
                .contains("<ol id=\"search-results\"><li><a href=\"docs/operations.html"));
        assertTrue(shown("docs/renting.html", profile).contains("<div class=\"mermaid\">"));
    }

    /** A page of the site, after its scripts have run. */
    private static String shown(String page, Path profile) throws Exception {
        return run(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--disable-background-networking",
                "--user-data-dir=" + profile,
                "--virtual-time-budget=30000",
                "--dump-dom",
                home.resolve("site").toUri() + page);
    }

    @Test
    void theNoticesAndTheSbomListExactlyTheBundledLibraries() throws IOException {
        Set<String> bundled = new TreeSet<>();
        files("lib/.*").forEach(jar -> bundled.add(jar.getFileName().toString()));
        Set<String> libraries = new TreeSet<>();
        for (JsonNode component : json("sbom.cdx.json").path("components")) {
            String name = component.path("name").asText();
            if (component.path("group").asText().equals("io.omerta")) {
                assertTrue(bundled.remove(name + ".jar"), name);
            } else {
                libraries.add(name + "-" + component.path("version").asText() + ".jar");
            }
        }
        assertEquals(bundled, libraries);
        assertEquals(
                List.copyOf(bundled),
                notices().stream().map(notice -> notice.group(1)).sorted().toList());
    }

    @Test
    void everyLibraryHasItsLicenceTextAndCopyrightNotice() throws IOException {
        for (MatchResult notice : notices()) {
            try (ZipFile jar =
                    new ZipFile(home.resolve("lib/" + notice.group(1)).toFile())) {
                if (jar.stream().anyMatch(entry -> entry.getName().contains("LICENSE"))) {
                    continue;
                }
            }
            for (String licence : notice.group(2).split(", ")) {
                assertTrue(Files.exists(home.resolve("licenses/" + licence + ".txt")), "no text for " + notice.group());
                assertFalse(
                        licence.matches("MIT|ISC|BSD-.-Clause") && notice.group(3) == null,
                        "third-party.ftl needs the copyright line of " + notice.group(1));
            }
        }
    }

    @Test
    void theDatabaseHasNativeCodeForTheSupportedPlatformsOnly() throws IOException {
        try (ZipFile jar = new ZipFile(files("lib/rocksdbjni-.*").get(0).toFile())) {
            assertEquals(
                    List.of(
                            "linux-aarch64-musl",
                            "linux-aarch64",
                            "linux64-musl",
                            "linux64",
                            "osx-arm64",
                            "osx-x86_64"),
                    jar.stream()
                            .map(entry -> entry.getName())
                            .filter(name -> !name.contains("/"))
                            .sorted()
                            .map(name -> name.replaceAll("librocksdbjni-|\\..*", ""))
                            .toList());
        }
    }

    private static List<MatchResult> notices() throws IOException {
        return NOTICE.matcher(Files.readString(home.resolve("THIRD-PARTY.txt")))
                .results()
                .toList();
    }

    private static JsonNode json(String file) throws IOException {
        return new JsonMapper().readTree(home.resolve(file).toFile());
    }

    private static List<Path> files(String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            List<Path> found = all.filter(
                            file -> home.relativize(file).toString().matches(pattern))
                    .toList();
            assertFalse(found.isEmpty(), pattern);
            return found;
        }
    }

    private static String run(String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().put("OMERTA_NO_BUILD", "1");
        builder.environment().put("OMERTA_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
