package io.omerta.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.omerta.cli.Project;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The types marked {@link API} keep every signature in the baseline. */
class OfferedApiIT {
    private static final Path BASELINE = Project.ROOT.resolve(".ci/api-baseline.txt");
    private static final Set<Class<?>> OFFERED = ApiSignatures.reachableFrom(new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages("io.omerta")
                    .stream()
                    .<Class<?>>map(type -> ApiSignatures.load(type.getName()))
                    .filter(OfferedApiIT::isMarked)
                    .toList());

    public interface Original {
        List<String> names(int count);
    }

    public interface WithDefaultMethod extends Original {
        default void close() {}
    }

    public interface WithAbstractMethod extends Original {
        void close();
    }

    public interface WithOtherElements {
        List<Integer> names(int count);
    }

    public interface WithOtherParameter {
        List<String> names(long count);
    }

    public interface WithException {
        List<String> names(int count) throws IOException;
    }

    @Test
    void nothingIsLostAndAdditionsAreRecorded() throws IOException {
        assertEquals(
                List.of(),
                lost(),
                "keep these, or delete them from " + BASELINE + " and give the step in the changelog");

        List<String> current = new ArrayList<>();
        OFFERED.stream().sorted(Comparator.comparing(Class::getName)).forEach(type -> {
            current.add(type.getName());
            ApiSignatures.of(type).forEach(line -> current.add("  " + line));
        });
        if (Boolean.getBoolean("omerta.api.record")) {
            Files.write(BASELINE, current);
        }
        assertTrue(
                current.equals(Files.readAllLines(BASELINE)),
                "the API has grown; run this test with -Domerta.api.record=true and commit " + BASELINE);
    }

    @Test
    void offeredSignaturesNameOnlyOfferedTypes() {
        assertEquals(List.of(), OFFERED.stream().filter(type -> !isMarked(type)).toList(), "mark these with @API");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {WithAbstractMethod.class, WithOtherElements.class, WithOtherParameter.class, WithException.class
            })
    void aBreakingChangeLosesASignature(Class<?> changed) {
        assertFalse(ApiSignatures.of(changed).containsAll(ApiSignatures.of(Original.class)));
    }

    @Test
    void aNewDefaultMethodLosesNone() {
        assertTrue(ApiSignatures.of(WithDefaultMethod.class).containsAll(ApiSignatures.of(Original.class)));
    }

    private static List<String> lost() throws IOException {
        List<String> lost = new ArrayList<>();
        Class<?> type = null;
        Set<String> present = Set.of();
        for (String line : Files.readAllLines(BASELINE)) {
            if (!line.startsWith(" ")) {
                type = ApiSignatures.load(line);
                present = OFFERED.contains(type) ? ApiSignatures.of(type) : Set.of();
            } else if (!present.contains(line.strip())) {
                lost.add(type.getName() + line);
            }
        }
        return lost;
    }

    private static boolean isMarked(Class<?> type) {
        Class<?> outermost = type.getNestHost();
        return Modifier.isPublic(outermost.getModifiers())
                && (outermost.isAnnotationPresent(API.class)
                        || type.getPackage().isAnnotationPresent(API.class));
    }
}
