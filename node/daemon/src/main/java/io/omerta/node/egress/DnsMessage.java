package io.omerta.node.egress;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A DNS query for one name (RFC 1035), and the responses to it.
 *
 * @param question in the client's letter case, which the response repeats
 */
record DnsMessage(int id, Record question) {
    static final int ADDRESS = Type.A;
    static final int OK = Rcode.NOERROR;
    static final int FAILED = Rcode.SERVFAIL;
    static final int NO_SUCH_NAME = Rcode.NXDOMAIN;
    static final int REFUSED = Rcode.REFUSED;

    /** The size that every client accepts. */
    private static final int DATAGRAM_BYTES_MAX = 512;

    private static final int ANSWERS_MAX = 16;
    private static final int TTL_SECONDS = 60;

    /** No escapes: with a dot or a zero in a label, an allowed name could be resolved as another one. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9_.-]*");

    /** Parses a query, or returns null if it is not a standard query for one plain name. */
    static @Nullable DnsMessage read(ByteBuffer message) {
        byte[] bytes = new byte[message.remaining()];
        message.duplicate().get(bytes);
        DnsMessage query = readStart(bytes, false);
        return query != null && NAME.matcher(query.name()).matches() ? query : null;
    }

    /** Parses only the header and the question, so a VM's bytes never reach the parsers of record data. */
    private static @Nullable DnsMessage readStart(byte[] message, boolean response) {
        try {
            Header header = new Header(message);
            if (header.getFlag(Flags.QR) != response
                    || header.getOpcode() != Opcode.QUERY
                    || header.getCount(Section.QUESTION) != 1) {
                return null;
            }
            byte[] rest = Arrays.copyOfRange(message, Header.LENGTH, message.length);
            Record question = Record.fromWire(rest, Section.QUESTION);
            byte[] uncompressed = question.toWire(Section.QUESTION);
            return question.getDClass() == DClass.IN
                            && Arrays.equals(uncompressed, Arrays.copyOf(rest, uncompressed.length))
                    ? new DnsMessage(header.getID(), question)
                    : null;
        } catch (IOException | IllegalArgumentException malformed) {
            return null;
        }
    }

    /** In lower case, without the final dot. */
    String name() {
        return text(question.getName());
    }

    private static String text(Name name) {
        return name.equals(Name.root) ? "" : name.canonicalize().toString(true);
    }

    int type() {
        return question.getType();
    }

    ByteBuffer answer(int code, List<Integer> addresses) {
        Message response = response(code);
        addresses.stream()
                .limit(ANSWERS_MAX)
                .map(address -> new ARecord(question.getName(), DClass.IN, TTL_SECONDS, Addressing.address(address)))
                .forEach(record -> response.addRecord(record, Section.ANSWER));
        return ByteBuffer.wrap(response.toWire());
    }

    private Message response(int code) {
        Message response = new Message(id);
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setFlag(Flags.RD);
        response.getHeader().setFlag(Flags.RA);
        response.getHeader().setRcode(code);
        response.addRecord(question, Section.QUESTION);
        return response;
    }

    /**
     * An upstream response as the response to this query, without its other sections, which hold the addresses of the names in it.
     *
     * @return null if a record belongs or points to a hidden name
     */
    @Nullable
    ByteBuffer answerAs(byte[] other, Predicate<String> hidden) throws IOException {
        Message upstream = new Message(other);
        Message response = response(upstream.getHeader().getRcode());
        for (Record record : upstream.getSection(Section.ANSWER)) {
            if (Stream.of(record.getName(), target(record))
                    .anyMatch(name -> name != null && !name.equals(Name.root) && hidden.test(text(name)))) {
                return null;
            }
            if (record.getType() == type() || record.getType() == Type.CNAME) {
                response.addRecord(record, Section.ANSWER);
            }
        }
        return ByteBuffer.wrap(response.toWire(Message.MAXLENGTH));
    }

    private static @Nullable Name target(Record record) {
        if (record instanceof CNAMERecord alias) {
            return alias.getTarget();
        }
        return record instanceof SOARecord zone ? zone.getHost() : record.getAdditionalName();
    }

    /** The response if it fits a datagram, or else a truncated one, which makes the client retry over TCP. */
    ByteBuffer forDatagram(ByteBuffer answer) {
        if (answer.remaining() <= DATAGRAM_BYTES_MAX) {
            return answer;
        }
        Message truncated = response(OK);
        truncated.getHeader().setFlag(Flags.TC);
        return ByteBuffer.wrap(truncated.toWire());
    }

    /** A message framed for TCP. */
    static ByteBuffer withLength(ByteBuffer message) {
        return ByteBuffer.allocate(Short.BYTES + message.remaining())
                .putShort((short) message.remaining())
                .put(message)
                .flip();
    }

    static boolean isCutOff(byte[] answer) throws IOException {
        return new Header(answer).getFlag(Flags.TC);
    }

    /** A query with an unpredictable id. */
    static byte[] question(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), type, DClass.IN))
                .toWire();
    }

    /** Whether a message repeats the id and the question of a query (RFC 5452, 9.1). */
    static boolean answers(byte[] question, byte[] message) {
        DnsMessage response = readStart(message, true);
        return response != null && response.equals(readStart(question, false));
    }

    static int code(byte[] answer) throws IOException {
        return new Header(answer).getRcode();
    }

    /** Whether the server failed, which does not mean that the name does not exist. */
    static boolean isFailure(byte[] answer) throws IOException {
        int code = code(answer);
        return code != OK && code != NO_SUCH_NAME;
    }

    /** The IPv4 addresses in the response to a query; none if it is malformed or answers another query. */
    static List<Integer> addresses(byte[] question, byte[] answer) {
        if (!answers(question, answer)) {
            return List.of();
        }
        try {
            return new Message(answer)
                    .getSection(Section.ANSWER).stream()
                            .filter(ARecord.class::isInstance)
                            .map(record -> Addressing.number(record.rdataToWireCanonical()))
                            .toList();
        } catch (IOException | IllegalArgumentException malformed) {
            return List.of();
        }
    }
}
