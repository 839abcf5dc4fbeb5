package io.omerta.cli.agent;

import io.omerta.sim.agents.llm.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** What a tool was given; it fits its {@link ToolInput}. */
public record ToolArguments(Map<String, Object> values) {
    public String text(String name) {
        return text(name, "");
    }

    public String text(String name, String otherwise) {
        return plain(values.getOrDefault(name, otherwise));
    }

    /** A number has no exponent. */
    private static String plain(Object value) {
        return value instanceof Double number && Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : String.valueOf(value);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    boolean isList(String name) {
        return values.get(name) instanceof List<?>;
    }

    /** A list as JSON, or a text as it is. */
    String json(String name) {
        return values.get(name) instanceof List<?> list ? Json.tree(list).toString() : text(name);
    }

    public List<String> texts(String name) {
        return values.get(name) instanceof List<?> list
                ? list.stream().map(ToolArguments::plain).toList()
                : List.of();
    }

    public long number(String name, long otherwise) {
        return values.get(name) instanceof Number number ? number.longValue() : otherwise;
    }

    public boolean flag(String name) {
        return Boolean.TRUE.equals(values.get(name));
    }
}
