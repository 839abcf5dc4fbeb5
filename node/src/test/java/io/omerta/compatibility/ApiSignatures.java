package io.omerta.compatibility;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Describes a type as lines of text, such that a compatible change only adds lines. */
final class ApiSignatures {
    private static final Pattern OUR_TYPE = Pattern.compile("io\\.omerta\\.[\\w.$]*\\w");
    private static final Set<String> OF_EVERY_OBJECT =
            Set.of("equals(Object): boolean", "hashCode(): int", "toString(): String");

    private ApiSignatures() {}

    static SortedSet<String> of(Class<?> type) {
        SortedSet<String> lines = new TreeSet<>();
        if (!isVisible(type.getModifiers())) {
            return lines;
        }
        lines.add(type.isInterface() ? "interface" : "class");
        ancestors(type)
                .filter(ancestor -> ancestor != type && isVisible(ancestor.getModifiers()))
                .forEach(ancestor -> lines.add("is a " + name(ancestor)));
        Stream.concat(
                        Stream.of(type.getDeclaredConstructors()),
                        ancestors(type)
                                .filter(ancestor -> ancestor.getName().startsWith("io.omerta."))
                                .<Member>flatMap(owner -> Stream.concat(
                                        Stream.of(owner.getDeclaredMethods()), Stream.of(owner.getDeclaredFields()))))
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .filter(member -> !isInternal((AnnotatedElement) member))
                .forEach(member -> lines.add(signature(member)));
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            // One line for all, since one more abstract method breaks every implementation.
            lines.add("subtypes implement "
                    + Stream.of(type.getMethods())
                            .filter(method -> Modifier.isAbstract(method.getModifiers()))
                            .map(Method::getName)
                            .sorted()
                            .toList());
        }
        lines.removeAll(OF_EVERY_OBJECT);
        return lines;
    }

    /** Some types, their nested types, and every visible type of ours that their signatures lead to. */
    static Set<Class<?>> reachableFrom(Collection<Class<?>> roots) {
        Set<Class<?>> reached = new LinkedHashSet<>();
        Deque<Class<?>> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            Class<?> type = open.remove();
            if (isVisible(type.getModifiers()) && reached.add(type)) {
                open.add(type.getNestHost());
                open.addAll(List.of(type.getDeclaredClasses()));
                OUR_TYPE.matcher(of(type).toString()).results().forEach(name -> open.add(load(name.group())));
            }
        }
        return reached;
    }

    static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ApiSignatures.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError("the offered type " + name + " is gone", e);
        }
    }

    private static Stream<Class<?>> ancestors(Class<?> type) {
        if (type == null || type == Object.class) {
            return Stream.empty();
        }
        if (type.getName().startsWith("java.")) {
            return Stream.of(type); // its own ancestors vary with the JDK
        }
        return Stream.concat(
                Stream.of(type),
                Stream.concat(
                        ancestors(type.getSuperclass()),
                        Stream.of(type.getInterfaces()).flatMap(ApiSignatures::ancestors)));
    }

    private static String signature(Member member) {
        String modifiers = Modifier.toString(member.getModifiers() & (Modifier.STATIC | Modifier.PROTECTED));
        String prefix = modifiers.isEmpty() ? "" : modifiers + " ";
        if (member instanceof Field field) {
            return prefix + field.getName() + ": " + name(field.getGenericType());
        }
        Executable call = (Executable) member;
        String parameters = "(" + names(call.getGenericParameterTypes()) + ")";
        String thrown = call.getExceptionTypes().length == 0 ? "" : " throws " + names(call.getExceptionTypes());
        return call instanceof Method method
                ? prefix + method.getName() + parameters + ": " + name(method.getGenericReturnType()) + thrown
                : prefix + "new" + parameters + thrown;
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(ApiSignatures::name).collect(Collectors.joining(", "));
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("java\\.(lang|util)\\.(?=[A-Z])", "");
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static boolean isInternal(AnnotatedElement member) {
        API mark = member.getAnnotation(API.class);
        return mark != null && mark.status() == API.Status.INTERNAL;
    }
}
