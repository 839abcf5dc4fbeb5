package io.omerta.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.text.Utf8;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Omerta is an ordinary workload of its simulator: the loader, the runner and the fuzzer know it only through interfaces. */
final class WorkloadSeam {
    private static final DescribedPredicate<JavaClass> OF_OMERTA = resideInAnyPackage(
                    "io.omerta.protocol..",
                    "io.omerta.sim.network.session..",
                    "io.omerta.sim.network.club..",
                    "io.omerta.sim.network.fuzz..",
                    "io.omerta.sim.network.world..",
                    "io.omerta.sim.network.shared..",
                    "io.omerta.sim.network.plan..",
                    "io.omerta.sim.network.protocol..",
                    "io.omerta.scenarios.builtin..",
                    "io.omerta.scenarios.load.challenge..",
                    "io.omerta.scenarios.load.session..")
            .and(not(belongToAnyOf(RecentlyUsed.class, Utf8.class)))
            .or(ModuleArrows.named(
                    "SessionsSpec",
                    "SessionProtocol",
                    "LedgerSpec",
                    "MembersSpec",
                    "JobRules",
                    "JobSharing",
                    "BadProviders"));

    private static final DescribedPredicate<JavaClass> GENERAL = resideInAnyPackage(
                    "io.omerta.scenarios.load..",
                    "io.omerta.scenarios.run..",
                    "io.omerta.scenarios.hunt..",
                    "io.omerta.scenarios.model..",
                    "io.omerta.scenarios.workload..")
            .and(not(OF_OMERTA));

    /** Its workloads' types, metrics and keys, and amounts of credits. */
    private static final Pattern WORDS = Pattern.compile("(sessions|club)(\\.[a-z_.]+)?|[0-9]+ u?cr"
            + "|(?s).*workload\\W+(faulty|locks|metered|changes|without|sessions|session_duration|attack)\\b.*");

    /** Names in file formats: the key {@code then.sessions}, the columns of a hunt's table, and the headings of the suite's files. */
    private static final DescribedPredicate<JavaClass> FORMATS =
            ModuleArrows.named("RecoverySchema", "HuntTries", "AttackHeading");

    private WorkloadSeam() {}

    static List<ArchRule> rules() {
        return List.of(
                noClasses()
                        .that(GENERAL)
                        .should()
                        .dependOnClassesThat(OF_OMERTA)
                        .as("loader, runner and fuzzer use no class of Omerta's workloads"),
                classes()
                        .that(GENERAL.and(not(FORMATS)))
                        .should(holdNoneOfItsWords())
                        .as("loader, runner and fuzzer name no metric, key or amount of Omerta's workloads"));
    }

    private static ArchCondition<JavaClass> holdNoneOfItsWords() {
        return new ArchCondition<>("hold none of its words") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                literals(type).stream()
                        .filter(text -> WORDS.matcher(text).matches())
                        .forEach(text -> events.add(
                                SimpleConditionEvent.violated(type, type.getName() + " has \"" + text + "\"")));
            }
        };
    }

    /** The strings in a class's constant pool (JVM specification, section 4.4), which ArchUnit does not import. */
    private static List<String> literals(JavaClass type) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(
                type.getSource().orElseThrow().getUri().toURL().openStream()))) {
            in.skipNBytes(8);
            String[] texts = new String[in.readUnsignedShort()];
            List<Integer> strings = new ArrayList<>();
            int entry = 1;
            while (entry < texts.length) {
                int tag = in.readUnsignedByte();
                switch (tag) {
                    case 1 -> texts[entry] = in.readUTF();
                    case 8 -> strings.add(in.readUnsignedShort());
                    case 7, 16, 19, 20 -> in.skipNBytes(2);
                    case 15 -> in.skipNBytes(3);
                    case 5, 6 -> in.skipNBytes(8);
                    default -> in.skipNBytes(4);
                }
                entry += tag == 5 || tag == 6 ? 2 : 1;
            }
            return strings.stream().map(index -> texts[index]).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
