package io.omerta.sim.agents.node;

import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.network.session.owner.OwnedLedger;
import io.omerta.sim.network.world.DutyOrder;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The orders of which a {@link LedgerAction} gives only the usual cases, whole: each component of the order's record is an argument. */
enum OrderAction implements DeclaredAction {
    ADMIT(MemberCommand.Admit.class, "As the steward, put peers on the member list"),
    REMOVE(MemberCommand.Remove.class, "As the steward, take peers off the list"),
    EXPEL(
            MemberCommand.Expel.class,
            "As the steward, shut peers out of the network. Without any, only revoke all invites"),
    SET_WITNESSES(
            MemberCommand.SetWitnesses.class,
            "As the steward, propose the witnesses. Of those that leave, only the spares may later fill a free place. Force can undo firm payments"),
    FOLLOW(
            MemberCommand.Follow.class,
            "Take the invite of the member that you choose, and follow its steward. Going back behind an appointment can undo firm payments"),
    PAY(LedgerCommand.Pay.class, "Pay a member. All orders with the same request, a payment id, pay once"),
    TRUST(PeerCommand.Trust.class, "Set your trust limit for a peer, in place of what you have traded with it"),
    ABSTAIN(
            DutyOrder.Abstain.class,
            "Cheat: from now on your node signs nothing by itself in these roles, of payer, witness and steward");

    private static final String MICROS = "micros";
    private static final Domain PAYMENT_ID = new Domain.FreeText(64);
    private static final Argument NOTHING = new Argument.Word("");

    private final Class<? extends Record> order;
    private final String description;

    OrderAction(Class<? extends Record> order, String description) {
        this.order = order;
        this.description = description;
    }

    Class<? extends Record> order() {
        return order;
    }

    @Override
    public String word() {
        return "order_" + name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean cheats() {
        return DutyOrder.class.isAssignableFrom(order);
    }

    @Override
    public long micros(Given given) {
        return this == PAY ? given.number(MICROS) : 0;
    }

    private static String nameOf(RecordComponent part) {
        return part.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    }

    @Override
    public List<Parameter> parameters(Vocabulary names) {
        return Stream.of(order.getRecordComponents())
                .map(part -> parameter(part, names))
                .toList();
    }

    private Parameter parameter(RecordComponent part, Vocabulary names) {
        String name = nameOf(part);
        Class<?> type = part.getType();
        if (type == boolean.class) {
            return new Parameter(name, new Domain.YesOrNo(), new Argument.Truth(name.equals(LedgerAction.WITH_GRANT)));
        } else if (type == long.class) {
            return new Parameter(
                    name,
                    new Domain.Range(
                            0, Math.min(MoneyTerms.AMOUNT_MAX, this == PAY ? names.leftMicros() : Long.MAX_VALUE)),
                    null);
        } else if (type == PeerId.class || type == Choice.class) {
            return new Parameter(name, new Domain.Choice(names.members()), null);
        } else if (type == Hash.class) {
            return new Parameter(name, PAYMENT_ID, NOTHING);
        } else if (type == List.class || type == Set.class) {
            return new Parameter(name, Vocabulary.LIST, NOTHING);
        }
        throw new IllegalStateException("agents have no argument of the type of " + part);
    }

    private static @Nullable Object value(RecordComponent part, Given given, Vocabulary names, OwnedLedger ledger) {
        String name = nameOf(part);
        Class<?> type = part.getType();
        if (type == boolean.class) {
            return given.flag(name);
        } else if (type == long.class) {
            return given.number(name);
        }
        String text = given.word(name);
        if (type == PeerId.class) {
            return ledger.peer(text);
        } else if (type == Choice.class) {
            return ledger.invite(ledger.peer(text));
        } else if (type == Hash.class) {
            return text.isEmpty() ? null : ledger.request(text);
        }
        return type == List.class
                ? names.members(text).stream().map(ledger::peer).toList()
                : Vocabulary.words(text).stream().map(OrderAction::role).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Role role(String word) {
        return Stream.of(Role.values())
                .filter(role -> role.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "\"" + word + "\" is no role; there are payer, witness and steward"));
    }

    @Override
    public void carryOut(Given given, Vocabulary names, OwnedLedger ledger, Consumer<String> signed) {
        RecordComponent[] parts = order.getRecordComponents();
        Object[] values =
                Stream.of(parts).map(part -> value(part, given, names, ledger)).toArray();
        Record made;
        try {
            made = order.getConstructor(
                            Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("an order takes its own components", impossible);
        }
        switch (made) {
            case MemberCommand command -> ledger.order(command);
            case LedgerCommand.Pay payment -> ledger.order(payment);
            case PeerCommand.Trust trust -> ledger.order(trust);
            default -> ledger.order((DutyOrder) made);
        }
    }
}
