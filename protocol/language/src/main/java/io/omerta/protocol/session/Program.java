package io.omerta.protocol.session;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.envelope.Admission;
import io.omerta.protocol.envelope.Form;
import io.omerta.protocol.envelope.KnownPayloads;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.machine.MachineSpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A transaction that a node takes part in, with what guards each of its roles. */
final class Program {
    /**
     * What runs in one role.
     *
     * @param sendable how many types of message it may send
     */
    record Part(Program program, String role, Text name, MachineSpec machine, Admission admission, int sendable) {}

    final String id;
    final Text name;
    final int hashOfId;

    /** In declared order of the roles. */
    final Part[] parts;

    /** By the number of a message, its place among those that the same role sends. */
    final int[] placeAtSender;

    /** The role whose machines may use the {@link LockRoom}; empty if none may. */
    String roleForLocks = "";

    private final List<MessageModel> messages;
    private final @Nullable Form[] forms;

    Program(TransactionSpec transaction, Hasher hasher, Verifier verifier, int payloadsMax) {
        KnownPayloads known = new KnownPayloads(payloadsMax);
        // Names are compared with each other and with literals for every message: the same object is equal at once.
        this.id = transaction.model().id().intern();
        this.name = new Text(id);
        this.hashOfId = id.hashCode();
        this.messages = transaction.model().messages();
        this.forms = new Form[messages.size()];
        this.placeAtSender = new int[messages.size()];
        Map<String, Integer> ofSender = new LinkedHashMap<>();
        for (MessageModel message : messages) {
            placeAtSender[message.number()] = ofSender.merge(message.sender(), 1, Integer::sum) - 1;
        }
        this.parts = transaction.machines().stream()
                .map(machine -> {
                    String role = machine.model().name().intern();
                    return new Part(
                            this,
                            role,
                            new Text(role),
                            machine,
                            new Admission(transaction, role, hasher, verifier, known),
                            ofSender.getOrDefault(role, 0));
                })
                .toArray(Part[]::new);
    }

    /** What runs in a role, or null if there is no such role. */
    @Nullable
    Part part(String role) {
        for (Part part : parts) {
            if (part.role.equals(role)) {
                return part;
            }
        }
        return null;
    }

    /** How a message is addressed, by its number. */
    Form form(int number) {
        Form form = forms[number];
        if (form == null) {
            MessageModel message = messages.get(number);
            form = new Form(
                    id,
                    message,
                    message.hasSeveralRecipients()
                            ? MessageModel.EVERYONE
                            : message.recipients().get(0).intern());
            forms[number] = form;
        }
        return form;
    }
}
