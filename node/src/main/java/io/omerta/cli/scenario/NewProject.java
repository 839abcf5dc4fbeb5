package io.omerta.cli.scenario;

import io.omerta.sim.network.workload.WorkloadKinds;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/** The files that a model of one's own begins with: a wandering token in Java, or quorum writes, a register or a trader in Python. */
final class NewProject {
    private static final String TEMPLATE = "Token";

    private final String name;
    private final String type;

    /** @param name words of lower-case letters and digits, parted by '-' */
    NewProject(String name) {
        this.name = name;
        StringBuilder words = new StringBuilder();
        for (String part : name.split("-")) {
            words.append(part.substring(0, 1).toUpperCase(Locale.ROOT)).append(part.substring(1));
        }
        // my-protocol becomes MyProtocol; a name that the sources already use, such as Network, gets a suffix.
        boolean isTaken = !TEMPLATE.contentEquals(words)
                && Pattern.compile("\\b" + words + "\\b")
                        .matcher(template("Token.java.txt") + template("TokenTest.java.txt"))
                        .find();
        this.type = words + (isTaken ? "Plugin" : "");
    }

    /** Name of the model's source. */
    String source() {
        return type + ".java";
    }

    /** Writes the model, a scenario of it, and what builds and tests a jar of both. */
    void write(Path folder) throws IOException {
        write(folder.resolve(source()), template("Token.java.txt"));
        write(folder.resolve("scenario.yaml"), template("scenario.yaml"));
        write(folder.resolve("pom.xml"), template("pom.xml.txt"));
        write(folder.resolve("test").resolve(type + "Test.java"), template("TokenTest.java.txt"));
        write(folder.resolve("META-INF/services").resolve(WorkloadKinds.class.getName()), TEMPLATE + "\n");
    }

    private void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(
                file,
                InstalledJars.fill(text.replaceAll("\\b" + TEMPLATE + "(Test)?\\b", type + "$1")
                        .replace("<artifactId>token<", "<artifactId>" + name + "<")
                        .replace("\"token\", ", "\"" + name + "\", ")
                        .replace("type: token", "type: " + name)
                        .replace("token.s", name + ".s")));
    }

    /** Writes the Python model, its scenario and a script that draws a figure. */
    void writePython(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (String file : List.of("model.py", "scenario.yaml", "figure.py")) {
            Files.writeString(folder.resolve(file), template("python/" + file).replace("{{name}}", name));
        }
    }

    /** Writes a replicated register in Python, and a scenario with clients for it. */
    void writeRegister(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("model.py"), template("python/register.py"));
        Files.writeString(
                folder.resolve("scenario.yaml"),
                template("python/register.yaml").replace("{{name}}", name));
    }

    /** Writes a trader in Python, and an economy in which it steers the attackers. */
    void writeTrader(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("trader.py"), template("python/trader.py"));
        Files.writeString(
                folder.resolve("scenario.yaml"), template("python/trader.yaml").replace("{{name}}", name));
    }

    private static String template(String file) {
        try (InputStream in = Objects.requireNonNull(NewProject.class.getResourceAsStream("model/" + file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
