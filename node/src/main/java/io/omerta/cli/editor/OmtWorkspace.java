package io.omerta.cli.editor;

import io.omerta.cli.files.OmtFiles;
import io.omerta.cli.files.OmtImports;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.language.source.Span;
import io.omerta.scenarios.model.InvalidInputException;
import java.net.URI;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.lsp4j.Location;
import org.jspecify.annotations.Nullable;

/** The documents open in an editor; an import of one of them is what the editor shows, not what the disk holds. */
final class OmtWorkspace {
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final List<Path> roots = new ArrayList<>();

    /**
     * An open document as it is now.
     *
     * @param uri how the editor names it
     */
    record Document(String uri, Source source, ImportSource imports, OmtFiles files) {
        /** A place in it, or in a file that it refers to, as the editor names it. */
        Location location(Span span) {
            return new Location(
                    span.source() == source
                            ? uri
                            : files.path(span.source()).toUri().toString(),
                    LspRange.of(span));
        }
    }

    /** A folder that is open in the editor: the imports of the documents in it are looked for up to there. */
    void addRoot(@Nullable String uri) {
        Optional.ofNullable(uri).flatMap(OmtWorkspace::path).ifPresent(roots::add);
    }

    void put(String uri, String text) {
        texts.put(uri, text);
    }

    /** Returns whether the document was open. */
    boolean remove(String uri) {
        return texts.remove(uri) != null;
    }

    /** The URIs of the open documents, in the order in which they were opened. */
    List<String> uris() {
        return List.copyOf(texts.keySet());
    }

    /** An open document, read anew with what it imports, since other programs may write there too. */
    Optional<Document> document(String uri) {
        String text = texts.get(uri);
        if (text == null) {
            return Optional.empty();
        }
        OmtFiles files = new OmtFiles(path(uri).flatMap(this::rootOf).orElse(Path.of("")));
        texts.forEach((other, content) -> path(other).ifPresent(path -> show(files, path, content)));
        return Optional.of(path(uri)
                .map(path -> withImports(files, uri, path, text))
                .orElseGet(() -> new Document(uri, Source.of(uri, text), ImportSource.none(), files)));
    }

    /** The outermost, if one lies within another. */
    private Optional<Path> rootOf(Path file) {
        return roots.stream().filter(file::startsWith).min(Comparator.comparingInt(Path::getNameCount));
    }

    /** A document that has a file, or will have one when it is saved. */
    private static Document withImports(OmtFiles files, String uri, Path path, String text) {
        Source source;
        try {
            source = files.source(path);
        } catch (InvalidInputException notYetSaved) {
            source = Source.of(files.name(path), text);
        }
        return new Document(uri, source, OmtImports.around(files, files.alone(path)), files);
    }

    private static void show(OmtFiles files, Path path, String text) {
        try {
            files.show(path, text);
        } catch (InvalidInputException notYetSaved) {
            return; // nothing can import it
        }
    }

    /** The file that a URI names, if it names one. */
    private static Optional<Path> path(String uri) {
        try {
            return Optional.of(Path.of(URI.create(uri)).normalize());
        } catch (IllegalArgumentException | FileSystemNotFoundException e) {
            return Optional.empty();
        }
    }
}
