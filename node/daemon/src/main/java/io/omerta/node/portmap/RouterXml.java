package io.omerta.node.portmap;

import java.util.List;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/**
 * An element of a router's XML, which is often not well-formed. jsoup reads it as a browser would: it reads no DTD, and so expands
 * no declared entity and opens no file or URL. Names match without their namespace prefix and in any case.
 */
final class RouterXml {
    private static final int DEPTH_MAX = 32;

    private final Element element;

    private RouterXml(Element element) {
        this.element = element;
    }

    static RouterXml parse(String text) {
        return new RouterXml(Parser.xmlParser().setMaxDepth(DEPTH_MAX).parseInput(text, ""));
    }

    /** The descendants of that name, in the document's order. */
    List<RouterXml> all(String name) {
        return element.stream()
                .filter(each -> isNamed(each, name))
                .map(RouterXml::new)
                .toList();
    }

    /** The text of the first descendant of that name; empty if there is none. */
    String text(String name) {
        return element.stream()
                .filter(each -> isNamed(each, name))
                .findFirst()
                .map(Element::ownText)
                .orElse("");
    }

    private static boolean isNamed(Element element, String name) {
        String tag = element.tagName();
        return tag.substring(tag.indexOf(':') + 1).equalsIgnoreCase(name);
    }
}
