package io.omerta.sim.network.topology;

import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.topology.GraphFile.Direction;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** Reads GraphML with the JDK's XML parser. A document type is refused, so no entity is ever expanded or fetched. */
final class GraphMl {
    private final XMLStreamReader xml;
    private final GraphBuilder graph;
    private final Map<String, String> namesOfKeys = new LinkedHashMap<>();
    private final Map<String, String> vertexDefaults = new LinkedHashMap<>();
    private final Map<String, String> edgeDefaults = new LinkedHashMap<>();

    private GraphMl(XMLStreamReader xml, GraphBuilder graph) {
        this.xml = xml;
        this.graph = graph;
    }

    static void read(String text, GraphBuilder graph) {
        int type = text.indexOf("<!DOCTYPE");
        if (type >= 0) {
            throw new DataError(
                    text.substring(0, type + 1).lines().count(),
                    "\"<!DOCTYPE\" is not allowed: it can define external entities",
                    "remove the declaration; GraphML needs none");
        }
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            new GraphMl(factory.createXMLStreamReader(new StringReader(text)), graph).document();
        } catch (XMLStreamException e) {
            throw new DataError(
                    e.getLocation() == null ? 0 : e.getLocation().getLineNumber(),
                    "not well-formed XML: " + String.valueOf(e.getMessage()).replaceFirst("(?s).*Message: ", ""),
                    "correct it, or export the graph again");
        }
    }

    private void document() throws XMLStreamException {
        int graphs = 0;
        while (xml.hasNext()) {
            if (xml.next() != XMLStreamConstants.START_ELEMENT) {
                continue;
            }
            long line = line();
            switch (xml.getLocalName()) {
                case "key" -> key();
                case "graph" -> {
                    if (++graphs > 1) {
                        throw unsupported();
                    }
                    graph.direction(
                            "directed".equals(attribute("edgedefault")) ? Direction.ONE_WAY : Direction.BOTH_WAYS);
                }
                case "node" -> graph.vertex(attribute("id"), data(vertexDefaults), line);
                case "edge" -> graph.edge(
                        attribute("source"), attribute("target"), direction(), data(edgeDefaults), line);
                case "hyperedge" -> throw unsupported();
                default -> {}
            }
        }
    }

    private @Nullable Direction direction() {
        String directed = attribute("directed");
        return directed == null ? null : directed.matches("true|1") ? Direction.ONE_WAY : Direction.BOTH_WAYS;
    }

    private void key() throws XMLStreamException {
        String id = String.valueOf(attribute("id"));
        String name = Objects.requireNonNullElse(attribute("attr.name"), id);
        String domain = Objects.requireNonNullElse(attribute("for"), "all");
        namesOfKeys.put(id, name);
        while (xml.nextTag() == XMLStreamConstants.START_ELEMENT) {
            boolean isDefault = xml.getLocalName().equals("default");
            String value = content();
            if (isDefault && domain.matches("node|all")) {
                vertexDefaults.put(name, value);
            }
            if (isDefault && domain.matches("edge|all")) {
                edgeDefaults.put(name, value);
            }
        }
    }

    private Map<String, String> data(Map<String, String> defaults) throws XMLStreamException {
        Map<String, String> values = new LinkedHashMap<>(defaults);
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            if (!List.of("id", "source", "target", "directed").contains(xml.getAttributeLocalName(i))) {
                values.put(xml.getAttributeLocalName(i), xml.getAttributeValue(i));
            }
        }
        while (xml.nextTag() == XMLStreamConstants.START_ELEMENT) {
            if (xml.getLocalName().equals("graph")) {
                throw unsupported();
            }
            String key = Objects.requireNonNullElse(attribute("key"), xml.getLocalName());
            values.put(namesOfKeys.getOrDefault(key, key), content());
        }
        return values;
    }

    /** The text of the current element, without that of elements in it. */
    private String content() throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        for (int depth = 1; depth > 0; ) {
            xml.next();
            depth += xml.isStartElement() ? 1 : xml.isEndElement() ? -1 : 0;
            if (depth == 1 && xml.isCharacters()) {
                text.append(xml.getText());
            }
        }
        return text.toString();
    }

    private @Nullable String attribute(String name) {
        return xml.getAttributeValue(null, name);
    }

    private long line() {
        return xml.getLocation().getLineNumber();
    }

    private DataError unsupported() {
        return new DataError(
                line(),
                "this <" + xml.getLocalName() + "> cannot be read",
                "keep one graph, without nested graphs or hyperedges");
    }
}
