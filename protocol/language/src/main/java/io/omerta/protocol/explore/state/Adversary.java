package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.setup.Domains;
import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.explore.setup.Session;
import io.omerta.protocol.explore.setup.SymbolicTerms;
import io.omerta.protocol.language.model.FieldModel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.RecordModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.machine.SignedBody;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.TypedCodec;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What byzantine members can say. They act as one: each message of their roles, to each member that receives it, with
 * fields from what their machines hold, what is on its way to or from them, and the usual few values; signed by
 * themselves, since they have no other key. Among it are equivocation, repetition, votes for others, stale and wrong
 * values, and parts of other sessions; a message that is itself of another session is not admitted. What their machines have
 * not kept they have forgotten.
 */
public final class Adversary {
    /** Bodies of one message that are all tried; if there are more, those that differ from the first in one field. */
    private static final int BODIES_MAX = 96;

    /** Values of one field. */
    private static final int VALUES_MAX = 8;

    private final Session session;
    private final SymbolicTerms terms;
    private final Domains domains;
    private final Reactions reactions;
    private final Knowledge knowledge;
    private final List<Form> forms = new ArrayList<>();
    private final Set<String> cut = new LinkedHashSet<>();

    /** What liars see of states, and by its number what they can say then. */
    private final VisitedStates views = new VisitedStates();

    private final List<Lies[]> thought = new ArrayList<>();

    /**
     * What one liar can make of one message.
     *
     * @param liar its place
     * @param letters their numbers. Never written to
     */
    record Lies(int liar, int[] letters) {}

    /** A message of a liar, and what it has been made into, by the numbers of the values that each field could have. */
    private record Form(Member liar, MessageModel message, List<Blank> blanks, Map<List<List<Integer>>, Lies> made) {}

    /**
     * A field that a liar fills in.
     *
     * @param codec of the known values that it takes before the usual ones; null if it takes none
     * @param tried numbers of the values of which it is known whether they fit
     */
    private record Blank(@Nullable TypedCodec codec, List<Integer> usual, BitSet tried, BitSet fitting) {}

    public Adversary(
            Session session, SymbolicTerms terms, Domains domains, Reactions reactions, List<MessageModel> messages) {
        this.session = session;
        this.terms = terms;
        this.domains = domains;
        this.reactions = reactions;
        this.knowledge = new Knowledge(reactions);
        for (Member liar : session.members()) {
            for (MessageModel message : messages) {
                if (liar.byzantine() && message.sender().equals(liar.role())) {
                    List<FieldModel> fields = message.body().fields();
                    List<Blank> blanks = fields.subList(0, fields.size() - (message.signed() ? 1 : 0)).stream()
                            .map(field -> blank(liar, field))
                            .toList();
                    forms.add(new Form(liar, message, blanks, new LinkedHashMap<>()));
                }
            }
        }
    }

    /** Of identities the liar's own comes first, of other values what is known. */
    private Blank blank(Member liar, FieldModel field) {
        List<Value> usual = new ArrayList<>();
        TypedCodec codec = null;
        if (MessageModel.isSession(field)) {
            usual.add(session.id());
        } else if (field.type() == Type.Scalar.PEER_ID) {
            usual.add(liar.peer());
            session.members().forEach(member -> usual.add(member.peer()));
        } else {
            codec = new TypedCodec(field.name(), field.descriptor());
            usual.addAll(domains.of(field.name(), field.type()));
        }
        if (field.optional()) {
            usual.add(Value.Absent.INSTANCE);
        }
        return new Blank(codec, usual.stream().map(knowledge::number).toList(), new BitSet(), new BitSet());
    }

    /** A row for each value that a liar has for a field before it has learnt anything: liar, message, place, value. */
    public List<List<Value>> offered() {
        List<List<Value>> rows = new ArrayList<>();
        for (Form form : forms) {
            Text message = new Text(form.message().name());
            for (int place = 0; place < form.blanks().size(); place++) {
                for (int value : form.blanks().get(place).usual()) {
                    rows.add(List.of(form.liar().peer(), message, new Value.Int(place), knowledge.value(value)));
                }
            }
        }
        return rows;
    }

    /** Every message that a byzantine member can send. Never written to. */
    Lies[] lies(SystemState state) {
        StructuralHash view = new StructuralHash();
        for (ActorState actor : state.actors) {
            if (actor.member.byzantine()) {
                view.add(actor.number);
            }
        }
        for (long word : state.letters) {
            if (Flight.isOfLiar(word)) {
                view.add(Flight.number(word));
            }
        }
        int number = views.number(new Fingerprint(view.high(), view.low()));
        if (number == VisitedStates.ABSENT) {
            List<int[]> known = knowledge.of(state);
            thought.add(forms.stream().map(form -> think(form, known)).toArray(Lies[]::new));
            number = views.add(view.high(), view.low());
        }
        return thought.get(number);
    }

    /** Names of the messages of which not every body that could be built was tried. */
    public Set<String> cut() {
        return cut;
    }

    private Lies think(Form form, List<int[]> known) {
        List<List<Integer>> fields = new ArrayList<>();
        for (Blank blank : form.blanks()) {
            List<Integer> values = values(blank, known);
            if (values.size() > VALUES_MAX) {
                cut.add(form.message().name());
            }
            fields.add(List.copyOf(values.subList(0, Math.min(VALUES_MAX, values.size()))));
        }
        return form.made().computeIfAbsent(fields, unknown -> letters(form.liar(), form.message(), fields));
    }

    private Lies letters(Member liar, MessageModel message, List<List<Integer>> fields) {
        Set<Integer> letters = new LinkedHashSet<>();
        for (Struct body : bodies(liar, message, fields)) {
            for (Member to : session.members()) {
                if (to != liar && message.isFor(to.role())) {
                    letters.add(reactions.letter(liar, to, message, body).number());
                }
            }
        }
        return new Lies(
                liar.place(), letters.stream().mapToInt(Integer::intValue).toArray());
    }

    private List<Struct> bodies(Member liar, MessageModel message, List<List<Integer>> numbers) {
        RecordModel record = message.body();
        List<List<Value>> fields = numbers.stream()
                .map(field -> field.stream().map(knowledge::value).toList())
                .toList();
        if (Domains.count(fields) > BODIES_MAX) {
            cut.add(message.name());
        }
        List<Struct> bodies = new ArrayList<>();
        for (List<Value> values : Domains.combinations(fields, BODIES_MAX)) {
            bodies.add(Struct.of(record.shape(), message.signed() ? signed(liar, record, values) : values));
        }
        return bodies;
    }

    private List<Value> signed(Member liar, RecordModel record, List<Value> values) {
        StructShape content =
                StructShape.of(record.name(), record.shape().fields().subList(0, values.size()));
        List<Value> all = new ArrayList<>(values);
        all.add(terms.sign(liar.peer(), terms.hash(SignedBody.DOMAIN, Struct.of(content, values))));
        return all;
    }

    /** Numbers of the different values for a field. */
    private List<Integer> values(Blank blank, List<int[]> known) {
        Set<Integer> values = new LinkedHashSet<>();
        TypedCodec codec = blank.codec();
        if (codec != null) {
            for (int[] source : known) {
                for (int value : source) {
                    if (!blank.tried().get(value)) {
                        blank.tried().set(value);
                        blank.fitting().set(value, codec.check(knowledge.value(value)) == null);
                    }
                    if (blank.fitting().get(value)) {
                        values.add(value);
                    }
                }
            }
        }
        values.addAll(blank.usual());
        return List.copyOf(values);
    }
}
