package io.omerta.sim.agents.node;

import static io.omerta.sim.agents.node.LedgerAction.AMOUNT;
import static io.omerta.sim.agents.node.LedgerAction.ENTRY;
import static io.omerta.sim.agents.node.LedgerAction.FORCE;
import static io.omerta.sim.agents.node.LedgerAction.GRANT;
import static io.omerta.sim.agents.node.LedgerAction.MEMBER;
import static io.omerta.sim.agents.node.LedgerAction.PRICE;
import static io.omerta.sim.agents.node.LedgerAction.TO;
import static io.omerta.sim.agents.node.LedgerAction.WITH_GRANT;
import static io.omerta.sim.agents.node.LedgerAction.WITNESS;
import static java.util.Objects.requireNonNull;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LedgerView;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.network.session.owner.OwnedLedger;
import io.omerta.sim.network.session.owner.OwnedNode;
import io.omerta.sim.network.world.DutyOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LedgerAction}s that a node's offices allow at a moment, and decisions as the orders that live owners and faulty nodes give.
 * The node may still refuse one, as it would refuse them.
 */
final class LedgerActions {

    private final OwnedNode node;
    private final LedgerKnowledge knowledge;
    private final Authority authority;
    private final List<LedgerAction> offered;

    /** @param authority what nothing keeps the agent from */
    LedgerActions(OwnedNode node, LedgerKnowledge knowledge, Authority authority, List<LedgerAction> offered) {
        this.node = node;
        this.knowledge = knowledge;
        this.authority = authority;
        this.offered = offered;
    }

    /** @param granted by the scenario, which need not enforce it */
    static List<LedgerAction> offeredWith(Authority granted) {
        return Stream.of(LedgerAction.values())
                .filter(action -> action.isOnRequest()
                        ? granted.actions().contains(action.word())
                        : !granted.enforced() || granted.allows(action.word()))
                .toList();
    }

    List<LegalAction> legal(PeerLedger ledger, LedgerView view, long spentMicros) {
        Moment now = new Moment(ledger, view, authority.leftMicros(spentMicros));
        List<LegalAction> legal = new ArrayList<>();
        for (LedgerAction action : offered) {
            List<Parameter> parameters = now.holdsOfficeFor(action) ? now.parameters(action) : null;
            if (parameters != null
                    && parameters.stream()
                            .noneMatch(parameter -> parameter.domain().isEmpty())) {
                legal.add(new LegalAction(action.word(), action.description, parameters));
            }
        }
        return legal;
    }

    private final class Moment {
        private final PeerLedger ledger;
        private final History history;
        private final LedgerView view;
        private final long leftMicros;
        private final String self = node.nameOf(node.peer());
        private final List<String> witnesses;

        Moment(PeerLedger ledger, LedgerView view, long leftMicros) {
            this.ledger = ledger;
            this.history = ledger.node().history();
            this.view = view;
            this.leftMicros = leftMicros;
            this.witnesses =
                    view.witnesses().stream().map(LedgerView.Witness::name).toList();
        }

        boolean holdsOfficeFor(LedgerAction action) {
            return switch (action) {
                case GIVE, DOUBLE_SPEND, FOLLOW -> true;
                case SET_PRICE -> node.ledger().priceMicros().isPresent();
                case APPOINT -> !view.steward().equals(self) && history.roll().isListed(node.peer());
                case SHOW -> node.ledger().hasSignedForFew();
                case TESTIFY, WITHHOLD, EQUIVOCATE, TESTIFY_FOR -> witnesses.contains(self);
                case ADD_WITNESS -> view.steward().equals(self) && witnesses.size() < Members.WITNESSES_MAX;
                case ADMIT, REMOVE, EXPEL, REMOVE_WITNESS, REPLACE_WITNESS, SET_GRANT, HAND_OVER, SEAL ->
                    view.steward().equals(self);
            };
        }

        List<Parameter> parameters(LedgerAction action) {
            return switch (action) {
                case GIVE -> List.of(other(member -> true), amount(view.spendableMicros()));
                case SET_PRICE ->
                    List.of(new Parameter(
                            PRICE,
                            new Domain.Range(MoneyLock.GIFT_RATE + 1, MoneyTerms.RATE_MAX),
                            new Argument.Whole(Math.max(
                                    MoneyLock.GIFT_RATE + 1,
                                    node.ledger().priceMicros().orElseThrow()))));
                case APPOINT -> withForce();
                case FOLLOW ->
                    List.of(choice(MEMBER, node.ledger().inviters().stream().map(node::nameOf)));
                case SHOW -> List.of(other(member -> true));
                case ADMIT ->
                    List.of(
                            other(member -> !isListed(member)),
                            new Parameter(WITH_GRANT, new Domain.YesOrNo(), new Argument.Truth(true)));
                case REMOVE, HAND_OVER -> List.of(other(Moment::isListed));
                case EXPEL -> List.of(other(member -> !member.standing().equals(LedgerKnowledge.EXPELLED)));
                case ADD_WITNESS -> withForce(candidate());
                case REMOVE_WITNESS -> withForce(leaving());
                case REPLACE_WITNESS -> withForce(leaving(), candidate());
                case SET_GRANT ->
                    List.of(new Parameter(
                            GRANT, new Domain.Range(view.grantMicros() + 1, MoneyTerms.AMOUNT_MAX), null));
                case TESTIFY, WITHHOLD, EQUIVOCATE -> List.of();
                case TESTIFY_FOR ->
                    List.of(
                            entry(fact -> isOpen(fact) && !history.slots().hasTestified(node.peer(), fact)),
                            recipient());
                case SEAL -> List.of(entry(fact -> !history.slots().isSealed(fact)), recipient());
                case DOUBLE_SPEND ->
                    List.of(
                            entry(fact -> fact instanceof Fact.Entry entry
                                    && entry.account().equals(node.peer())),
                            choice(MEMBER, view.members().stream().map(LedgerView.Member::name)),
                            amount(MoneyTerms.AMOUNT_MAX),
                            recipient());
            };
        }

        private static boolean isListed(LedgerView.Member member) {
            return member.standing().equals(LedgerKnowledge.LISTED);
        }

        private boolean isOpen(Candidate fact) {
            return history.slots().unsealed().contains(fact.slot());
        }

        private Parameter other(Predicate<LedgerView.Member> isFit) {
            return choice(
                    MEMBER,
                    view.members().stream()
                            .filter(isFit)
                            .map(LedgerView.Member::name)
                            .filter(name -> !name.equals(self)));
        }

        private Parameter recipient() {
            Stream<String> others =
                    view.members().stream().map(LedgerView.Member::name).filter(name -> !name.equals(self));
            return new Parameter(
                    TO,
                    new Domain.Choice(
                            Stream.concat(Stream.of(Vocabulary.ALL), others).toList()),
                    new Argument.Word(Vocabulary.ALL));
        }

        private Parameter candidate() {
            return other(member -> isListed(member) && !witnesses.contains(member.name()));
        }

        private Parameter leaving() {
            return choice(WITNESS, witnesses.stream().filter(name -> !name.equals(self)));
        }

        /** A node refuses force that it does not need. */
        private List<Parameter> withForce(Parameter... others) {
            List<Parameter> all = new ArrayList<>(List.of(others));
            if (ledger.needsForce()) {
                all.add(new Parameter(FORCE, new Domain.YesOrNo(), new Argument.Truth(false)));
            }
            return all;
        }

        private Parameter entry(Predicate<Candidate> isFit) {
            return choice(
                    ENTRY,
                    knowledge.entries(history).entrySet().stream()
                            .filter(named -> isFit.test(named.getValue()))
                            .map(Map.Entry::getKey));
        }

        private Parameter amount(long mostMicros) {
            return new Parameter(AMOUNT, new Domain.Range(1, Math.min(mostMicros, leftMicros)), null);
        }

        private static Parameter choice(String name, Stream<String> names) {
            return new Parameter(name, new Domain.Choice(names.toList()), null);
        }
    }

    /** A decision, which must be one of {@link #legal} now, as an order that can be given later. */
    Consumer<OwnedLedger> order(LedgerAction action, Given given) {
        return switch (action) {
            case GIVE -> ledger -> ledger.order(new LedgerCommand.Pay(peer(given, MEMBER), given.number(AMOUNT)));
            case SET_PRICE -> ledger -> ledger.setPrice(given.number(PRICE));
            case APPOINT -> ledger -> ledger.askForAppointment(given.flag(FORCE));
            case FOLLOW -> ledger -> ledger.follow(peer(given, MEMBER));
            case SHOW -> order(new DutyOrder.Show(peer(given, MEMBER)));
            case ADMIT -> order(new MemberCommand.Admit(List.of(peer(given, MEMBER)), given.flag(WITH_GRANT)));
            case REMOVE -> order(new MemberCommand.Remove(List.of(peer(given, MEMBER))));
            case EXPEL -> order(new MemberCommand.Expel(List.of(peer(given, MEMBER))));
            case SET_GRANT -> order(new MemberCommand.SetGrant(given.number(GRANT)));
            case HAND_OVER -> order(new MemberCommand.HandOver(peer(given, MEMBER)));
            case ADD_WITNESS -> witnesses(null, peer(given, MEMBER), given.flag(FORCE));
            case REMOVE_WITNESS -> witnesses(peer(given, WITNESS), null, given.flag(FORCE));
            case REPLACE_WITNESS -> witnesses(peer(given, WITNESS), peer(given, MEMBER), given.flag(FORCE));
            case TESTIFY -> order(DutyOrder.Witnessing.TESTIFY);
            case WITHHOLD -> order(DutyOrder.Witnessing.WITHHOLD);
            case EQUIVOCATE -> order(DutyOrder.Witnessing.EQUIVOCATE);
            case TESTIFY_FOR -> order(new DutyOrder.Testify(entry(given), recipient(given)));
            case SEAL -> order(new DutyOrder.Seal(entry(given), recipient(given)));
            case DOUBLE_SPEND ->
                order(new DutyOrder.DoubleSpend(
                        entry(given), peer(given, MEMBER), given.number(AMOUNT), recipient(given)));
        };
    }

    private static Consumer<OwnedLedger> order(MemberCommand command) {
        return ledger -> ledger.order(command);
    }

    private static Consumer<OwnedLedger> order(DutyOrder order) {
        return ledger -> ledger.order(order);
    }

    /** Starts from the witnesses at the time of the order, so that a delayed one undoes no other. */
    private static Consumer<OwnedLedger> witnesses(
            @Nullable PeerId leaving, @Nullable PeerId joining, boolean isForced) {
        return ledger -> ledger.read().ifPresent(own -> {
            List<PeerId> next = Stream.concat(
                            own.node().history().offices().present().witnesses().stream()
                                    .filter(witness -> !Objects.equals(witness, leaving)),
                            Stream.ofNullable(joining))
                    .toList();
            ledger.order(new MemberCommand.SetWitnesses(next, List.of(), isForced));
        });
    }

    /** Null for all. */
    private @Nullable PeerId recipient(Given given) {
        return given.word(TO).equals(Vocabulary.ALL) ? null : peer(given, TO);
    }

    private PeerId peer(Given given, String name) {
        return node.ledger().peer(given.word(name));
    }

    private Hash entry(Given given) {
        History history = node.ledger().read().orElseThrow().node().history();
        return requireNonNull(knowledge.entries(history).get(given.word(ENTRY))).id();
    }
}
