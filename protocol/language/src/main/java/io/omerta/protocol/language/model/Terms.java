package io.omerta.protocol.language.model;

import java.util.List;

/** Walks the tree of a term. */
public final class Terms {
    private Terms() {}

    /** The terms directly within one; the body of a called function is not among them. */
    public static List<Term> parts(Term term) {
        if (term instanceof Term.FieldOf field) {
            return List.of(field.target());
        } else if (term instanceof Term.ElementOf element) {
            return List.of(element.target(), element.index());
        } else if (term instanceof Term.Binary binary) {
            return List.of(binary.left(), binary.right());
        } else if (term instanceof Term.Not not) {
            return List.of(not.operand());
        } else if (term instanceof Term.Negate negate) {
            return List.of(negate.operand());
        } else if (term instanceof Term.Conditional conditional) {
            return List.of(conditional.condition(), conditional.whenTrue(), conditional.whenFalse());
        } else if (term instanceof Term.CallFunction call) {
            return call.arguments();
        } else if (term instanceof Term.CallBuiltin call) {
            return call.arguments();
        } else if (term instanceof Term.CallNative call) {
            return call.arguments();
        } else if (term instanceof Term.Lambda lambda) {
            return List.of(lambda.body());
        } else if (term instanceof Term.ListOf list) {
            return list.elements();
        } else if (term instanceof Term.RecordOf record) {
            return record.fields();
        } else if (term instanceof Term.Widen widen) {
            return List.of(widen.integer());
        } else if (term instanceof Term.NotNegative number) {
            return List.of(number.integer());
        }
        return List.of();
    }
}
