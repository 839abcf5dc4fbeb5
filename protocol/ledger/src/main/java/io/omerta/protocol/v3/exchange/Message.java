package io.omerta.protocol.v3.exchange;

import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node sends to a neighbour. Each message repeats the sender's place, so the tree recovers from a lost one.
 *
 * @param isToParent whether the sender has chosen the receiver as its parent
 */
public record Message(Place place, boolean isToParent, Body body) {
    /** A message is full once its statements have this many bytes. */
    static final int STATEMENT_BYTES = 256 << 10;

    static final int IDS_MAX = 1_024;
    static final int RANGES_MAX = 64;

    static final int ID_BYTES = 32;

    public sealed interface Body {
        /** About as many as its encoding has. */
        default int bytes() {
            int ids;
            if (this instanceof News news) {
                ids = news.announced().size();
            } else if (this instanceof Want want) {
                ids = want.ids().size();
            } else if (this instanceof Ask ask) {
                ids = ask.wanted().size() + ask.ranges().size();
            } else {
                ids = ((Answer) this).descriptions().size() * Range.PARTS;
            }
            int bytes = ids * ID_BYTES;
            for (Statement statement : statements()) {
                bytes += statement.struct().encodedBytes();
            }
            return bytes;
        }

        default List<Statement> statements() {
            return List.of();
        }
    }

    /** Statements that the receiver probably lacks, and the ids of recent ones that it probably has. */
    public record News(List<Statement> statements, List<Hash> announced) implements Body {
        public News {
            statements = List.copyOf(statements);
            announced = atMost(IDS_MAX, announced);
        }
    }

    /** Asks for statements that the tree has not brought, and for pushes in the next minutes. */
    public record Want(List<Hash> ids) implements Body {
        public Want {
            ids = atMost(IDS_MAX, ids);
        }
    }

    /**
     * One step of a reconciliation.
     *
     * @param digest of the sender's set, if the receiver should also reconcile when its own differs
     */
    public record Ask(long number, @Nullable Hash digest, List<Hash> wanted, List<Range> ranges) implements Body {
        public Ask {
            wanted = atMost(IDS_MAX, wanted);
            ranges = atMost(RANGES_MAX, ranges);
        }

        /** Whether it can be the first question of {@link Exchange#meet}. */
        boolean isMeeting() {
            return digest == null && wanted.isEmpty() && ranges.equals(List.of(Range.ALL));
        }
    }

    /**
     * @param statements those that were wanted. If none were, they are news.
     * @param served how many of the wanted ids were looked up before the message was full
     * @param descriptions one for each range that was asked for
     */
    public record Answer(long number, long served, List<Statement> statements, List<Description> descriptions)
            implements Body {
        public Answer {
            statements = List.copyOf(statements);
            descriptions = atMost(RANGES_MAX, descriptions);
        }
    }

    /**
     * @param range the smallest that has all the sender's keys of the one that was asked for
     * @param hashes the ids of a leaf in the order of their keys, or the digests of a branch's parts
     */
    public record Description(Range range, boolean isLeaf, List<Hash> hashes) {
        public Description {
            hashes = atMost(Index.LEAF_KEYS_MAX, hashes);
            if (!isLeaf && hashes.size() != Range.PARTS) {
                throw new IllegalArgumentException("a branch has " + Range.PARTS + " parts, not " + hashes.size());
            }
        }
    }

    private static <T> List<T> atMost(int sizeMax, List<T> list) {
        if (list.size() > sizeMax) {
            throw new IllegalArgumentException(
                    "a list in a message has " + list.size() + " elements, at most " + sizeMax + " allowed");
        }
        return List.copyOf(list);
    }
}
