package io.omerta.node.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A component of a record, as JSON has it.
 *
 * @param otherwise null unless it has a default
 * @param isNullable whether it is null when it is left out
 * @param isChange whether it stands for a field of another record, by {@link Changes}
 */
record Field(JavaType type, @Nullable Default otherwise, boolean isNullable, boolean isChange) {
    private static final ClassValue<Map<String, Field>> KNOWN = new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> record) {
            Map<String, Field> fields = new LinkedHashMap<>();
            for (RecordComponent component : record.getRecordComponents()) {
                Changes changes = component.getAnnotation(Changes.class);
                if (changes == null) {
                    fields.put(name(component), of(component));
                } else {
                    allOf(changes.value())
                            .forEach((name, field) -> fields.put(name, new Field(field.type(), null, true, true)));
                }
            }
            return fields;
        }
    };

    /** By their names, in the record's order. */
    static Map<String, Field> allOf(Class<?> record) {
        return KNOWN.get(record);
    }

    private static Field of(RecordComponent component) {
        return new Field(
                TypeFactory.defaultInstance().constructType(component.getGenericType()),
                component.getAnnotation(Default.class),
                component.getAnnotatedType().isAnnotationPresent(Nullable.class),
                false);
    }

    private static String name(RecordComponent component) {
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        return renamed == null
                ? new PropertyNamingStrategies.SnakeCaseStrategy().translate(component.getName())
                : renamed.value();
    }
}
