package io.omerta.sim.agents.node;

import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.agents.adversary.RenamingMachine;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.network.session.owner.OwnedNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a node's machines take at a moment, as actions of its agent, and decisions as commands. Domains follow
 * from the types that the protocol file declares, from what the node knows, and from the agent's authority.
 */
final class OwnerActions {
    /** Names the session that an action is about. */
    static final String SESSION = "session";

    private static final int LONGEST_TEXT = 500;

    /** Marks the sessions that an agent begins, so that none has the id of one that the scenario begins. */
    private static final long SALT_OF_AGENTS = 0x6167656e74L;

    private final OwnedNode node;
    private final NodeKnowledge knowledge;
    private final List<OwnerTrigger> triggers;
    private final Authority authority;
    private final long hourlyRateMicros;
    private final Set<String> given = new TreeSet<>();
    private long sessionsBegun;

    /** @param hourlyRateMicros what providers usually agree to */
    OwnerActions(
            OwnedNode node,
            NodeKnowledge knowledge,
            List<OwnerTrigger> triggers,
            Authority authority,
            long hourlyRateMicros) {
        this.node = node;
        this.knowledge = knowledge;
        this.triggers = triggers.stream()
                .filter(trigger -> authority.allows(trigger.name()))
                .toList();
        this.authority = authority;
        this.hourlyRateMicros = hourlyRateMicros;
    }

    /** What may be done now, in a list of its own. */
    List<LegalAction> legal(long spentMicros) {
        List<LegalAction> legal = new ArrayList<>();
        for (OwnerTrigger trigger : triggers) {
            LegalAction action = action(trigger, spentMicros);
            if (action != null
                    && trigger.actor()
                            .name()
                            .equals(alike(trigger).get(0).actor().name())) {
                legal.add(action);
            }
        }

        return legal;
    }

    /** Whether a machine takes a command that it has not been given yet. */
    boolean isOpen(SessionKey key) {
        return triggers.stream().anyMatch(trigger -> open(trigger).containsValue(key));
    }

    /** The machines that take a trigger and were not given it since they came into their state. */
    private Map<String, SessionKey> open(OwnerTrigger trigger) {
        Map<String, SessionKey> open = taking(trigger);
        open.values().removeIf(key -> given.contains(mark(trigger, key)));
        return open;
    }

    private Map<String, SessionKey> taking(OwnerTrigger trigger) {
        Map<String, SessionKey> taking = new LinkedHashMap<>();
        alike(trigger).forEach(one -> taking.putAll(knowledge.taking(one)));
        return taking;
    }

    /** A command that several roles take is one action. */
    private List<OwnerTrigger> alike(OwnerTrigger trigger) {
        return triggers.stream().filter(trigger::isSameAs).toList();
    }

    private static String mark(OwnerTrigger trigger, SessionKey key) {
        return key + " " + trigger.name();
    }

    /** A machine came into another state, in which everything can be done anew. */
    void moved(SessionKey key) {
        given.removeIf(mark -> mark.startsWith(key + " "));
    }

    private @Nullable LegalAction action(OwnerTrigger trigger, long spentMicros) {
        List<Parameter> parameters = new ArrayList<>();
        if (!trigger.begins()) {
            List<String> sessions = List.copyOf(open(trigger).keySet());
            if (sessions.isEmpty()) {
                return null;
            }
            parameters.add(new Parameter(
                    SESSION,
                    new Domain.Choice(sessions),
                    sessions.size() == 1 ? new Argument.Word(sessions.get(0)) : null));
        }
        for (VariableModel parameter : trigger.model().parameters()) {
            if (!isFilled(parameter)) {
                Domain domain = domain(trigger, parameter, spentMicros);
                if (domain.isEmpty()) {
                    return null;
                }
                parameters.add(new Parameter(parameter.name(), domain, usual(parameter)));
            }
        }
        return new LegalAction(trigger.name(), trigger.model().description(), parameters);
    }

    /** Whether an input begins a session that an agent has asked for, by its salt. */
    static boolean isBegunByAgent(MachineInput input) {
        return input instanceof MachineInput.Triggered triggered
                && RenamingMachine.BEGINNINGS.contains(triggered.trigger())
                && triggered.arguments().stream()
                        .anyMatch(argument -> argument instanceof ByteString salt && isOfAgent(salt.toByteArray()));
    }

    private static boolean isOfAgent(byte[] salt) {
        return salt.length == 2 * Long.BYTES && ByteBuffer.wrap(salt).getLong() == SALT_OF_AGENTS;
    }

    /** Whether the node gives it without asking: salts, keys, meters, and the identity of its machine. */
    static boolean isFilled(VariableModel parameter) {
        return parameter.type() == Type.Scalar.BYTES
                || List.of("machine", OwnerTrigger.METERS).contains(parameter.name());
    }

    private Domain domain(OwnerTrigger trigger, VariableModel parameter, long spentMicros) {
        if (parameter.type() instanceof Type.EnumOf members) {
            return new Domain.Choice(members.members());
        }
        return switch ((Type.Scalar) parameter.type()) {
            case BOOL -> new Domain.YesOrNo();
            case PEER_ID ->
                new Domain.Choice(node.providers().stream().map(node::nameOf).toList());
            case HASH -> new Domain.Choice(hashes(trigger));
            case STRING -> new Domain.FreeText(LONGEST_TEXT);
            case UINT ->
                OwnerTrigger.isPayment(parameter.name())
                        ? new Domain.Range(1, authority.leftMicros(spentMicros))
                        : new Domain.Range(0, Long.MAX_VALUE);
            case TIMESTAMP, DURATION -> new Domain.Range(0, Long.MAX_VALUE);
            case INT, FIXED -> new Domain.Range(Long.MIN_VALUE, Long.MAX_VALUE);
            case BYTES, SIGNATURE -> new Domain.Choice(List.of());
        };
    }

    /** Hashes are named by the variables that hold them in every machine that takes the trigger. */
    private List<String> hashes(OwnerTrigger trigger) {
        List<String> names = new ArrayList<>();
        List<VariableModel> variables = trigger.actor().variables();
        for (int i = 0; i < variables.size(); i++) {
            int slot = i;
            if (variables.get(i).type() == Type.Scalar.HASH
                    && open(trigger).values().stream()
                            .map(knowledge::machine)
                            .allMatch(machine -> machine != null && machine.variable(slot) instanceof Hash)) {
                names.add(variables.get(i).name());
            }
        }
        return names;
    }

    private @Nullable Argument usual(VariableModel parameter) {
        return switch (parameter.name()) {
            case "serve_until", "until" -> new Argument.Whole(node.usualEndMillis());
            case "rate_max" -> new Argument.Whole(hourlyRateMicros);
            case "endpoint" -> new Argument.Word("198.51.100.1:51820");
            default -> null;
        };
    }

    /** A decision, which must be one of {@link #legal}, as a command. */
    SessionCommand.Trigger command(Decision decision, LegalAction action) {
        OwnerTrigger trigger = triggers.stream()
                .filter(candidate -> candidate.name().equals(decision.action()))
                .findFirst()
                .orElseThrow();
        Map<String, Argument> arguments = new LinkedHashMap<>();
        for (Parameter parameter : action.parameters()) {
            Argument argument = decision.arguments().getOrDefault(parameter.name(), parameter.usual());
            if (argument != null) {
                arguments.put(parameter.name(), argument);
            }
        }
        ByteString salt = ByteString.of(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(SALT_OF_AGENTS)
                .putLong(sessionsBegun)
                .array());
        SessionKey key;
        if (trigger.begins()) {
            sessionsBegun++;
            key = new SessionKey(
                    trigger.transaction(), node.session(salt), trigger.actor().name());
        } else {
            key = Objects.requireNonNull(taking(trigger).get(word(arguments, SESSION)), SESSION);
            given.add(mark(trigger, key));
        }
        Configuration machine = knowledge.machine(key);
        List<Value> values = new ArrayList<>();
        for (VariableModel parameter : trigger.model().parameters()) {
            values.add(
                    isFilled(parameter)
                            ? filled(parameter, salt)
                            : value(parameter.type(), arguments.get(parameter.name()), machine));
        }
        return new SessionCommand.Trigger(key, trigger.name(), values);
    }

    private Value filled(VariableModel parameter, ByteString salt) {
        if (parameter.name().equals(OwnerTrigger.METERS)) {
            return ValueList.of(node.meters());
        }
        if (parameter.type() != Type.Scalar.BYTES) {
            return node.machine();
        }
        return parameter.name().endsWith("salt") ? salt : ByteString.of(new byte[Hash.BYTES]);
    }

    private Value value(Type type, @Nullable Argument argument, @Nullable Configuration machine) {
        if (argument instanceof Argument.Truth truth) {
            return new Value.Bool(truth.value());
        }
        if (argument instanceof Argument.Whole number) {
            return type == Type.Scalar.FIXED
                    ? new Value.Fixed(number.value())
                    : type == Type.Scalar.TIMESTAMP
                            ? new Value.Timestamp(number.value())
                            : new Value.Int(number.value());
        }
        String word = argument instanceof Argument.Word chosen ? chosen.text() : "";
        if (type == Type.Scalar.PEER_ID) {
            return provider(word);
        }
        if (type == Type.Scalar.HASH && machine != null) {
            List<VariableModel> variables = machine.actor().variables();
            for (int slot = 0; slot < variables.size(); slot++) {
                if (variables.get(slot).name().equals(word)) {
                    return machine.variable(slot);
                }
            }
        }
        return type instanceof Type.EnumOf ? new Value.EnumMember(word) : new Text(word);
    }

    private PeerId provider(String name) {
        return node.providers().stream()
                .filter(peer -> node.nameOf(peer).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String word(Map<String, Argument> arguments, String name) {
        return arguments.get(name) instanceof Argument.Word word ? word.text() : "";
    }
}
