package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;

/**
 * A short way to {@code READ(peer, "head_hash") != null}, by which machines ask whether they know a peer: a simulation makes the chain
 * of an idle node only when somebody wants its hash. Where this node is false, the question is asked as it is written.
 */
final class KnownPeerNode extends TruthNode {
    private static final Text HEAD_HASH = new Text("head_hash");

    private final NameNode peer;

    private KnownPeerNode(NameNode peer) {
        super(peer.span);
        this.peer = peer;
    }

    /** A comparison, with the short way before it if it has that form. The peer must be a name, for it may be evaluated twice. */
    static Node orEquality(Node left, Node right, boolean expected, Span span) {
        if (left instanceof BuiltinNode read
                && read.builtin == Builtin.READ
                && read.argument(0) instanceof NameNode peer
                && isConstant(read.argument(1), HEAD_HASH)
                && isConstant(right, Value.Absent.INSTANCE)) {
            Node known = new Or(new KnownPeerNode(peer), new Equality(left, right, false, span), span);
            return expected ? new Not(known, span) : known;
        }
        return new Equality(left, right, expected, span);
    }

    private static boolean isConstant(Node node, Value value) {
        return node instanceof NameNode.Constant constant && constant.value.equals(value);
    }

    @Override
    boolean truth(Frame frame) {
        return isKnown(frame, peer.value(frame));
    }

    static boolean isKnown(Frame frame, Value peer) {
        return peer instanceof PeerId id && frame.surroundings.surelyKnows(id);
    }
}
