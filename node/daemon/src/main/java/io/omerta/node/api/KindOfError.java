package io.omerta.node.api;

/** An exception that programs can tell from others, by the {@code kind} of its error line. */
public interface KindOfError {
    String kind();
}
