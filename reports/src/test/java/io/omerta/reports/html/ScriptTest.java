package io.omerta.reports.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.javascript.jscomp.CommandLineRunner;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.Result;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.jscomp.WarningLevel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Browsers run the scripts of pages as they are; this is the only compiler that ever reads them. */
final class ScriptTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "report-tools.js report-plots.js report-marks.js report-tables.js report.js",
                "../view/view-data.js ../view/view-map.js ../view/view-chart.js ../view/view-states.js ../view/view.js"
            })
    void scriptsHaveNoErrorsAndNoWarnings(String files) throws IOException {
        Compiler compiler =
                new Compiler(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        CompilerOptions options = new CompilerOptions();
        options.setLanguageIn(CompilerOptions.LanguageMode.ECMASCRIPT_2020);
        options.setChecksOnly(true);
        options.setCheckTypes(true);
        WarningLevel.DEFAULT.setOptionsForWarningLevel(options);
        List<SourceFile> externs =
                new ArrayList<>(CommandLineRunner.getBuiltinExterns(CompilerOptions.Environment.BROWSER));
        externs.add(source("externs.js"));
        List<SourceFile> sources = new ArrayList<>();
        for (String file : files.split(" ")) {
            sources.add(source(file));
        }

        Result result = compiler.compile(externs, sources, options);

        assertEquals(List.of(), result.errors);
        assertEquals(List.of(), result.warnings);
    }

    private static SourceFile source(String resource) throws IOException {
        try (InputStream stream = Objects.requireNonNull(ScriptTest.class.getResourceAsStream(resource), resource)) {
            return SourceFile.fromCode(resource, new String(stream.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
