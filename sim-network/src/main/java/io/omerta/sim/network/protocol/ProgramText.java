package io.omerta.sim.network.protocol;

import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.explore.setup.ParameterText;
import io.omerta.protocol.language.check.CheckedProtocol;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.Severity;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.schema.NamedFiles;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.text.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads protocol files that a scenario names. Imports are looked for beside the file and in the folders around it. */
final class ProgramText implements ImportSource {
    private static final String EXTENSION = ".omt";
    private static final NamedFiles.Wanted FILE =
            new NamedFiles.Wanted("protocol", "protocol file", Source.MAX_BYTES, "give the path of an .omt file");

    private record Named(String path, String text, List<String> parameters) {}

    /** An import, and the file that it has led to; both empty if to none. */
    private record Import(List<String> asked, String path, String text) {}

    private record Compiled(List<Import> imports, Program program) {}

    private static final Map<Named, Compiled> COMPILED = Collections.synchronizedMap(new RecentlyUsed<>(16));

    private final String folder;
    private final Span span;
    private final Reading reading;
    private final List<String> texts = new ArrayList<>();
    private final List<Import> imports = new ArrayList<>();

    private ProgramText(String folder, Span span, Reading reading) {
        this.folder = folder;
        this.span = span;
        this.reading = reading;
    }

    /**
     * The protocol of a file; null after problems.
     *
     * @param span where the scenario names it
     * @param parameters other values, as {@link ParameterText} reads them
     */
    static @Nullable Program read(String path, Span span, Reading reading, Map<String, String> parameters) {
        ProgramText text = new ProgramText(path.substring(0, path.lastIndexOf('/') + 1), span, reading);
        Source source = text.source(path);
        if (source == null) {
            return null;
        }
        List<String> given = new ArrayList<>();
        parameters.forEach((name, value) -> given.add(name + "=" + value));
        Named named = new Named(path, source.text(), given);
        Compiled known = COMPILED.get(named);
        if (known != null) {
            int problems = reading.problems().count();
            if (new ProgramText(text.folder, span, reading).findsAgain(known.imports())) {
                return known.program();
            }
            if (reading.problems().count() > problems) {
                return null;
            }
        }
        CheckedProtocol checked = Checker.check(source, text);
        ProtocolModel model = checked.model();
        if (model == null) {
            List<Diagnostic> errors = checked.diagnostics().stream()
                    .filter(diagnostic -> diagnostic.severity() == Severity.ERROR)
                    .toList();
            reading.problem(
                    span,
                    "the protocol has " + (errors.size() == 1 ? "an error" : errors.size() + " errors")
                            + ", the first at " + errors.get(0).span() + ": "
                            + errors.get(0).message(),
                    "see them with \"omerta omt lint " + reading.files().place(path) + "\"");
            return null;
        }
        if (model.actors().isEmpty()) {
            reading.problem(span, path + " declares no actor", "");
            return null;
        }
        if (!model.compositions().isEmpty()) {
            reading.problem(
                    span,
                    path + " composes other transactions, which this workload does not run",
                    "remove \"composes\", or call the trigger with \"calls\"");
            return null;
        }
        Program program = new Program(
                text.texts,
                given,
                TransactionSpec.compile(model, ParameterText.read(model, parameters)),
                asRead(List.copyOf(text.imports)));
        COMPILED.put(named, new Compiled(List.copyOf(text.imports), program));
        return program;
    }

    private static ImportSource asRead(List<Import> imports) {
        return asked -> imports.stream()
                .filter(each -> each.asked().equals(asked) && !each.path().isEmpty())
                .findFirst()
                .map(each -> Source.of(each.path(), each.text()));
    }

    /** Whether imports lead to the same texts as before; reading them makes them inputs of this scenario, too. */
    private boolean findsAgain(List<Import> before) {
        for (Import each : before) {
            if (!each.equals(found(each.asked(), search(each.asked())))) {
                return false;
            }
        }
        return true;
    }

    private static Import found(List<String> asked, Optional<Source> source) {
        return new Import(
                List.copyOf(asked),
                source.map(Source::name).orElse(""),
                source.map(Source::text).orElse(""));
    }

    private @Nullable Source source(String path) {
        String text = reading.files().read(path, FILE, span, reading);
        if (text == null) {
            return null;
        }
        texts.add(text);
        return Source.of(path, text);
    }

    @Override
    public Optional<Source> find(List<String> path) {
        Optional<Source> source = search(path);
        imports.add(found(path, source));
        return source;
    }

    private Optional<Source> search(List<String> path) {
        String file = String.join("/", path) + EXTENSION;
        for (String in = folder; ; in = in.substring(0, in.lastIndexOf('/', in.length() - 2) + 1)) {
            if (reading.files().exists(in + file)) {
                return Optional.ofNullable(source(in + file));
            }
            if (in.isEmpty()) {
                return Optional.empty();
            }
        }
    }
}
