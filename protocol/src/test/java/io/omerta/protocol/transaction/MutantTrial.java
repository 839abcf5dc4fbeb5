package io.omerta.protocol.transaction;

import io.omerta.protocol.explore.setup.Bounds;
import io.omerta.protocol.explore.trace.Counterexample;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.source.Diagnostic;
import io.omerta.protocol.language.source.Severity;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Puts the shipped transactions, as this class was loaded with them, to the tests that there are of them. */
public final class MutantTrial {
    private static final String EXPLORER = "explorer";

    /** Sessions that are looked at one by one, since a whole test of them takes long. */
    private static final String TRANSCRIPT = "transcript";

    private static final String FORGERIES = "forgeries";
    private static final String SCRIPT = "script";
    private static final String MONEY_SCRIPT = "money";

    /** Lives through a month of many messages; what it finds, the sessions that are looked at one by one find too. */
    private static final String TOO_LONG = "whateverIsLostEverybodyComesToRest";

    private static final Set<ShippedTransactions> SESSIONS =
            EnumSet.of(ShippedTransactions.ESCROW_LOCK, ShippedTransactions.CABAL_ATTESTATION);
    private static final Set<ShippedTransactions> MONEY = EnumSet.copyOf(ShippedTransactions.ofVersion(3));
    private static final Bounds BOUNDS = new Bounds(1_000, 30);
    private static final Map<ShippedTransactions, List<Class<?>>> TESTS = new LinkedHashMap<>();

    static {
        TESTS.put(
                ShippedTransactions.ESCROW_LOCK,
                List.of(
                        EscrowRulesTest.class,
                        EscrowDefencesTest.class,
                        EscrowRefusalsTest.class,
                        EscrowWatchTest.class,
                        EscrowFalseDrawTest.class,
                        EscrowLockTest.class,
                        EscrowAfterLockTest.class,
                        EscrowFreeFundsTest.class,
                        EscrowResultHolesTest.class,
                        EscrowSessionHolesTest.class));
        TESTS.put(
                ShippedTransactions.CABAL_ATTESTATION,
                List.of(
                        AttestationRulesTest.class,
                        AttestationDefencesTest.class,
                        AttestationForConsumersTest.class,
                        CabalHolesTest.class,
                        CabalAttestationTest.class));
        TESTS.put(
                ShippedTransactions.SETTLEMENT,
                List.of(
                        SettlementRulesTest.class,
                        SettlementTest.class,
                        SettlementHolesTest.class,
                        SettlementFormulaTest.class));
        TESTS.put(
                ShippedTransactions.STATE_QUERY,
                List.of(
                        StateQueryRulesTest.class,
                        StateQueryServiceTest.class,
                        StateQueryTest.class,
                        StateQueryHolesTest.class));
        TESTS.put(
                ShippedTransactions.STATE_AUDIT,
                List.of(AuditServiceTest.class, AuditPagesTest.class, StateAuditTest.class, StateAuditHolesTest.class));
        TESTS.put(
                ShippedTransactions.HEALTH_CHECK,
                List.of(
                        HealthRulesTest.class,
                        HealthDefencesTest.class,
                        HealthCheckTest.class,
                        HealthHolesTest.class,
                        HealthAuditTest.class,
                        HealthHistoryTest.class,
                        HealthLotteryTest.class));
        MONEY.forEach(
                transaction -> TESTS.put(transaction, List.of(MoneyHealthGuardsTest.class, MoneyRulesTest.class)));
        TESTS.put(
                ShippedTransactions.MONEY_LOCK,
                List.of(MoneyLockGuardsTest.class, MoneyRulesTest.class, HostileMoneyTest.class, MoneyTheftTest.class));
        TESTS.put(
                ShippedTransactions.METERING,
                List.of(
                        MoneyMeteringGuardsTest.class,
                        MoneyRulesTest.class,
                        HostileMoneyTest.class,
                        MoneyAcrossSessionsTest.class,
                        MoneyNapsTest.class,
                        MoneyTheftTest.class));
        TESTS.put(
                ShippedTransactions.CLOSING_V3,
                List.of(MoneyClosingGuardsTest.class, MoneyRulesTest.class, MoneyTheftTest.class));
    }

    private MutantTrial() {}

    /** What the checker or the linter says of the transactions that a file is part of; an empty text if nothing. */
    public static String diagnosed(String path) {
        boolean warned = false;
        for (ShippedTransactions concerned : concernedBy(path)) {
            for (Diagnostic diagnostic : Checker.check(concerned.source(), ShippedTransactions.imports())
                    .diagnostics()) {
                if (diagnostic.severity() == Severity.ERROR) {
                    return "checker " + diagnostic.code();
                }
                warned = true;
            }
        }
        return warned ? "linter" : "";
    }

    /** The tests that concern a file: the simple name of a class and a method, a session, or the explorer and a hole. */
    public static List<String> tests(String path) {
        Set<String> tests = new LinkedHashSet<>();
        for (ShippedTransactions concerned : concernedBy(path)) {

            if (SESSIONS.contains(concerned)) {
                tests.add(TranscriptsTest.class.getSimpleName() + ".countsAreThoseOfTheDesign");
                TranscriptsTest.names().forEach(name -> tests.add(TRANSCRIPT + "." + name));
                ForgeriesTest.names().forEach(name -> tests.add(FORGERIES + "." + name));
            }
            if (!MONEY.contains(concerned)) {
                tests.add(ScriptedSessionsTest.class.getSimpleName() + ".countsAreThoseOfTheDesign");
            }
            ScriptedSessions.of(concerned).keySet().forEach(name -> tests.add(SCRIPT + "." + concerned + "." + name));
            TESTS.getOrDefault(concerned, List.of()).forEach(test -> methods(test)
                    .forEach(method -> tests.add(test.getSimpleName() + "." + method.getName())));
            if (MONEY.contains(concerned)) {
                MoneyScripts.all().keySet().forEach(name -> tests.add(MONEY_SCRIPT + "." + name));
            }
            List<Hole> holes = holes(concerned);
            for (int i = 0; i < holes.size(); i++) {
                tests.add(EXPLORER + "." + concerned + "." + i);
            }
        }
        return List.copyOf(tests);
    }

    /** In which states machines are in each session of protocol v3 that is looked at. */
    public static Map<String, Set<String>> visited() {
        Map<String, Set<String>> visited = new LinkedHashMap<>();
        MoneyScripts.all().forEach((name, script) -> {
            MoneyHarness harness = script.harness(1);
            script.events().accept(harness);
            visited.put(MONEY_SCRIPT + "." + name, harness.visited);
        });
        return visited;
    }

    /** Whether one of the {@link #tests} finds fault. */
    public static boolean fails(String test) throws ReflectiveOperationException {
        String[] name = test.split("\\.");
        return switch (name[0]) {
            case EXPLORER -> isViolated(
                    holes(ShippedTransactions.valueOf(name[1])).get(Integer.parseInt(name[2])));
            case TRANSCRIPT -> isFailed(() -> TranscriptsTest.isAsWritten(name[1]));
            case FORGERIES -> isFailed(() -> !ForgeriesTest.isMoreBelieved(name[1]));
            case MONEY_SCRIPT -> isFailed(() -> MoneyScriptsTest.isAsWritten(name[1]));
            case SCRIPT -> isFailed(
                    () -> ScriptedSessionsTest.isAsWritten(ShippedTransactions.valueOf(name[1]), name[2]));
            default -> fails(Class.forName(MutantTrial.class.getPackageName() + "." + name[0]), name[1]);
        };
    }

    /** The transactions that are, or import, a file. */
    private static List<ShippedTransactions> concernedBy(String path) {
        String imported = "imports " + path.replace(".omt", "");
        return TESTS.keySet().stream()
                .filter(shipped -> shipped.source().name().endsWith("/" + path)
                        || shipped.source().text().lines().anyMatch(imported::equals))
                .toList();
    }

    private static List<Hole> holes(ShippedTransactions transaction) {
        return switch (transaction) {
            case ESCROW_LOCK -> EscrowHoles.all();
            case CABAL_ATTESTATION -> CabalHoles.all();
            default -> List.of();
        };
    }

    private static Stream<Method> methods(Class<?> test) {
        return Arrays.stream(test.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Test.class)
                        && !method.getName().equals(TOO_LONG))
                .sorted(Comparator.comparing(Method::getName));
    }

    private static boolean fails(Class<?> test, String name) throws ReflectiveOperationException {
        Constructor<?> constructor = test.getDeclaredConstructor();
        constructor.setAccessible(true);
        Method method = test.getDeclaredMethod(name);
        method.setAccessible(true);
        try {
            method.invoke(constructor.newInstance());
            return false;
        } catch (InvocationTargetException failed) {
            return isFailure(failed.getCause());
        }
    }

    private static boolean isFailed(Callable<Boolean> question) {
        try {
            return !question.call();
        } catch (Exception | AssertionError failed) {
            return isFailure(failed);
        }
    }

    /** Whether a test has failed for another reason than that its control cannot be made of the changed text. */
    private static boolean isFailure(Throwable thrown) {
        return !(thrown instanceof LinkageError)
                && !String.valueOf(thrown.getMessage()).startsWith(Variant.NOT_FOUND);
    }

    private static boolean isViolated(Hole hole) {
        Counterexample counterexample;
        try {
            counterexample = hole.shipped().explore(BOUNDS).counterexample();
        } catch (AssertionError notChanged) {
            return false;
        }
        return counterexample != null;
    }
}
