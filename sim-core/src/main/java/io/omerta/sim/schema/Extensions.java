package io.omerta.sim.schema;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Everything that can be named in a text: what comes with the program, and what plug-ins add. */
public final class Extensions {
    /** The file in what a code source says of itself. */
    private static final Pattern JAR = Pattern.compile("([^/]+\\.jar)\\b");

    private static final Extensions SHIPPED = new Extensions(Extensions.class.getClassLoader());

    private final ClassLoader classes;
    private final List<String> pluginLocations;
    private final List<Integer> libraries;
    private final Map<Class<?>, Map<String, ?>> known = new LinkedHashMap<>();
    private final Map<Class<?>, Map<String, Class<?>>> declarers = new LinkedHashMap<>();

    /** An extension that cannot be used; the message names it and where it is from. */
    public static final class Unusable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unusable(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** @param classes where extensions are found */
    public Extensions(ClassLoader classes) {
        this(classes, List.of());
    }

    /** @param pluginLocations the URL that each plug-in's classes are loaded from, in the order of the plug-ins */
    public Extensions(ClassLoader classes, List<String> pluginLocations) {
        this(classes, pluginLocations, new TreeSet<>());
    }

    /** @param libraries the positions of the plug-ins that declare nothing, and only serve the others */
    public Extensions(ClassLoader classes, List<String> pluginLocations, Set<Integer> libraries) {
        this.libraries = libraries.stream().sorted().toList();
        this.classes = classes;
        this.pluginLocations = List.copyOf(pluginLocations);
    }

    /** What is on the program's own class path. */
    public static Extensions shipped() {
        return SHIPPED;
    }

    /**
     * The kinds that can be named in one place of the language, by name, in the order in which they are registered.
     *
     * @param point the interface of that place
     * @throws Unusable if one of them cannot be used, or two have one name
     */
    @SuppressWarnings("unchecked") // known.put() keeps point and kinds of one type
    synchronized <T, E extends Extension<T>> Map<String, UnionSchema.Kind<? extends T>> kinds(Class<E> point) {
        Map<String, ?> earlier = known.get(point);
        if (earlier == null) {
            earlier = load(point);
            known.put(point, earlier);
        }
        return (Map<String, UnionSchema.Kind<? extends T>>) earlier;
    }

    private <T, E extends Extension<T>> Map<String, UnionSchema.Kind<? extends T>> load(Class<E> point) {
        Map<String, UnionSchema.Kind<? extends T>> kinds = new LinkedHashMap<>();
        Map<String, Class<?>> owners = new LinkedHashMap<>();
        List<E> extensions = instances(point);
        extensions.sort(Comparator.comparing(Extension::yieldsItsNames));
        for (E extension : extensions) {
            for (UnionSchema.Kind<? extends T> kind : kindsOf(extension)) {
                Class<?> other = owners.putIfAbsent(kind.name(), extension.getClass());
                if (other != null && !extension.yieldsItsNames()) {
                    throw new Unusable(
                            "two extensions declare \"" + kind.name() + "\": " + described(other) + " and "
                                    + described(extension.getClass()) + "; rename or remove one of them",
                            null);
                }
                kinds.putIfAbsent(kind.name(), kind);
            }
        }
        declarers.put(point, owners);
        return kinds;
    }

    /** The positions of the plug-ins that a kind may need: its own and the libraries; only -1 if the kind is built in. */
    List<Integer> pluginsOf(Class<?> point, String kindName) {
        int own = pluginOf(point, kindName);
        List<Integer> needed = new ArrayList<>(own < 0 ? List.of() : libraries);
        needed.add(own);
        return needed;
    }

    private synchronized int pluginOf(Class<?> point, String kindName) {
        Map<String, Class<?>> owners = declarers.get(point);
        Class<?> declarer = owners == null ? null : owners.get(kindName);
        if (declarer == null || pluginLocations.isEmpty()) {
            return -1;
        }
        return pluginLocations.indexOf(
                String.valueOf(declarer.getProtectionDomain().getCodeSource().getLocation()));
    }

    private static <T> List<UnionSchema.Kind<? extends T>> kindsOf(Extension<T> extension) {
        try {
            return extension.kinds();
        } catch (RuntimeException | LinkageError e) {
            throw unusable(extension.getClass(), e);
        }
    }

    /** Those in the extension point's own jar come first, then those of its sibling packages, whatever the class path's order. */
    private <E> List<E> instances(Class<E> point) {
        List<E> instances = new ArrayList<>();
        try {
            ServiceLoader.load(point, classes).forEach(instances::add);
        } catch (ServiceConfigurationError | LinkageError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new Unusable("an extension cannot be loaded: " + e.getMessage() + " (" + reason(cause) + ")", e);
        }
        String home = origin(point);
        String siblings = point.getPackageName().replaceFirst("[^.]*$", "");
        instances.sort(Comparator.comparing(
                Object::getClass,
                Comparator.comparingInt((Class<?> type) ->
                        origin(type).equals(home) ? 0 : type.getName().startsWith(siblings) ? 1 : 2)));
        return instances;
    }

    private static Unusable unusable(Class<?> type, Throwable cause) {
        boolean otherVersion = cause instanceof LinkageError && !(cause instanceof ExceptionInInitializerError);
        return new Unusable(
                "the extension " + described(type) + " cannot be used: " + reason(cause)
                        + (otherVersion ? "; it was built for another version of Omerta: rebuild it" : ""),
                cause);
    }

    private static Throwable reason(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof ExceptionInInitializerError && cause != null ? cause : failure;
    }

    private static String origin(Class<?> type) {
        return String.valueOf(type.getProtectionDomain().getCodeSource());
    }

    /** The class and the jar that it is from. */
    private static String described(Class<?> type) {
        Matcher jar = JAR.matcher(origin(type));
        return type.getName() + (jar.find() ? " of " + jar.group(1) : "");
    }
}
