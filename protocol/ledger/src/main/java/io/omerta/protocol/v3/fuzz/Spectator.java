package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.v3.statement.Statement;

/** Is told what happens in a history, in the order of time. It must only read. */
public interface Spectator {
    Spectator NONE = new Spectator() {};

    /** Before the first member joins. */
    default void began(Club club) {}

    /** Something that the world has drawn, in words. */
    default void noted(String event) {}

    /** During a member's input. */
    default void took(Member member, Statement statement) {}

    /** During a member's input, which starts it from a backup. */
    default void restored(Member member) {}

    /** After a member's input, and before the claims are checked. */
    default void tookInput(Member member) {}
}
