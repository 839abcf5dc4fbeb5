package io.omerta.scenarios.load.plugin;

import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.ScenarioFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What a plug-in consisted of when its scenario was first read.
 *
 * @param path of its file or folder
 */
public record PluginContent(Path path, ScenarioFolder folder) {
    public boolean isFolder() {
        return folder.hasListed(path) || Files.isDirectory(path);
    }

    List<Path> files() throws IOException {
        return isFolder() ? folder.listing(path, () -> PluginFolder.files(path)) : List.of(path);
    }

    private byte[] content(Path file) throws IOException {
        return folder.content(file, () -> Files.readAllBytes(file));
    }

    private String sha256(Path file) throws IOException {
        return folder.hash(file, () -> TextFile.sha256(content(file)));
    }

    public boolean isSource() throws IOException {
        return files().stream().anyMatch(PluginFolder::isSource);
    }

    /** Of a file its hash; of a folder that of the names and hashes of its files. */
    public String sha256() throws IOException {
        if (!isFolder()) {
            return sha256(path);
        }
        StringBuilder all = new StringBuilder();
        for (Path file : files()) {
            all.append(path.relativize(file).toString().replace('\\', '/'))
                    .append(' ')
                    .append(sha256(file))
                    .append('\n');
        }
        return TextFile.ofText(all.toString()).sha256();
    }

    /** The jars and folders that the {@code Class-Path} of its manifest names, directly or not, as absolute paths. */
    public List<Path> libraries() {
        return folder.listing(path.resolve("Class-Path"), () -> ManifestLibraries.of(path));
    }

    /** Writes it under another name, as the file or the folder that it is. */
    public void copyTo(Path other) throws IOException {
        for (Path file : files()) {
            Path copy = other.resolve(path.relativize(file).toString());
            Files.createDirectories(copy.resolveSibling(""));
            Files.write(copy, content(file));
        }
    }
}
