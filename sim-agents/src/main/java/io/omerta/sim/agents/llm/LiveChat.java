package io.omerta.sim.agents.llm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.http.rules.RetryAfter;
import io.omerta.http.rules.RetryRule;
import io.omerta.http.rules.ServerReason;
import io.omerta.sim.agents.decision.UndecidedException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks the server of a model. */
final class LiveChat implements ChatPort {
    private static final int BAD_REQUEST = 400;
    private static final int TIMEOUT = 408;
    private static final int UNPROCESSABLE = 422;
    private static final int UNAVAILABLE = 503;
    private static final int OVERLOADED = 529;

    private final HttpPort http;
    private final String key;
    private final Requests requests;
    private final Map<String, WireFormat> formats;
    private final Consumer<String> warn;

    /**
     * @param key of the user, or "" if the server wants none
     * @param requests is told if more than one is made for an answer
     * @param formats by model, where its server has shown which it takes; shared by all agents
     */
    LiveChat(HttpPort http, String key, Requests requests, Map<String, WireFormat> formats, Consumer<String> warn) {
        this.warn = warn;
        this.http = http;
        this.key = key;
        this.requests = requests;
        this.formats = formats;
    }

    @Override
    public ChatReply ask(Caller caller, ChatRequest request) {
        ModelSettings settings = request.settings();
        String model = settings.api() + " " + settings.baseUrl() + " " + settings.model();
        ContextWindow.requireFit(caller, request);
        ChatReply discarded = null;
        int voided = 0;
        while (true) {
            WireFormat format = formats.getOrDefault(model, WireFormat.of(settings));
            URI address = format.address(settings.baseUrl());
            Exchange exchange = exchange(caller, request, format, address);
            HttpPort.Answer answer = exchange.answer();
            JsonNode body = exchange.body();
            ChatReply reply = exchange.reply();
            if (reply != null) {
                reply = whole(caller, request, format, reply);
                reply = discarded == null ? reply : reply.plusTokensOf(discarded);
            }
            WireFormat other = null;
            if (body != null && format.isVoid(body)) {
                other = ++voided < settings.attempts() ? format : null;
            } else if (reply != null && reply.ending() == ChatReply.Ending.TALKED) {
                other = format.afterTalk();
            } else if (reply != null
                    && reply.ending() == ChatReply.Ending.CUT_OFF
                    && !reply.text().isBlank()) {
                // llama.cpp lets a model without tools talk until its limit.
                formats.put(model, Objects.requireNonNullElse(format.afterTalk(), format));
            } else if (answer.status() == BAD_REQUEST || answer.status() == UNPROCESSABLE) {
                other = afterRefusal(format, settings, reason(answer.body(), address));
            }
            if (other != null) {
                requests.another(caller, request);
                formats.put(model, other);
                discarded = reply == null ? discarded : reply;
            } else if (reply != null) {
                return reply;
            } else {
                throw failure(caller, settings, address, answer);
            }
        }
    }

    /** The reply, unless the server has cut its prompt. In doubt a longer prompt decides, whose tokens are added. */
    private ChatReply whole(Caller caller, ChatRequest request, WireFormat format, ChatReply reply) {
        ContextWindow.requireWhole(caller, request, reply);
        if (!ContextWindow.mayFillWindow(request, reply)) {
            return reply;
        }
        ChatRequest longer = new ChatRequest(
                request.settings(), request.system(), request.user() + "\nChoose now.", request.tools());
        URI address = format.address(request.settings().baseUrl());
        requests.another(caller, request);
        Exchange probe = exchange(caller, longer, format, address);
        ChatReply second = probe.reply();
        if (second == null) {
            throw failure(caller, request.settings(), address, probe.answer());
        }
        if (second.inputTokens() <= reply.inputTokens()) {
            throw ContextWindow.cutByServer(caller, request, reply);
        }
        return reply.plusTokensOf(second);
    }

    /** One request. Body and reply are null unless the status is 200. */
    private record Exchange(HttpPort.Answer answer, @Nullable JsonNode body, @Nullable ChatReply reply) {}

    private Exchange exchange(Caller caller, ChatRequest request, WireFormat format, URI address) {
        ModelSettings settings = request.settings();
        // Keys stay in the order of the schema: a grammar makes the model write its fields in that order.
        HttpPort.Call call = new HttpPort.Call(
                address, format.headers(key), format.body(request).toString(), settings.timeoutMillis());
        OptionalLong costMicros = OptionalLong.empty();
        requests.hold(caller, request);
        try {
            HttpPort.Answer answer = post(caller, call);
            if (answer.status() != 200) {
                costMicros = isTurnedAway(answer.status()) ? OptionalLong.of(0) : costMicros;
                return new Exchange(answer, null, null);
            }
            JsonNode body = json(answer.body(), address);
            ChatReply reply = reply(format, body, address);
            if (reply.inputTokens() + reply.outputTokens() > 0) {
                costMicros = OptionalLong.of(settings.prices().costMicros(reply));
            }
            return new Exchange(answer, body, reply);
        } finally {
            costMicros.ifPresentOrElse(requests::settle, requests::settleUnanswered);
        }
    }

    /** Whether no model has worked on a request. After a timeout or an error of a server or gateway, one may have. */
    private static boolean isTurnedAway(int status) {
        return (status < 500 && status != TIMEOUT) || status == UNAVAILABLE || status == OVERLOADED;
    }

    private HttpPort.Answer post(Caller caller, HttpPort.Call call) {
        try {
            return http.post(call);
        } catch (UndecidedException e) {
            throw new UndecidedException("agent " + caller + ": " + e.getMessage(), e);
        } catch (UnusableModelException e) {
            throw new UnusableModelException("agent " + caller + ": " + e.getMessage());
        }
    }

    private @Nullable WireFormat afterRefusal(WireFormat format, ModelSettings settings, String reason) {
        WireFormat other = format.afterRefusal(reason);
        if (other == null) {
            other = UnenforcedFormat.after(format, reason);
            if (other != null) {
                warn.accept("the server of " + settings.model() + " refused the answer's schema" + reason
                        + "; asking without enforcement, so more answers may be malformed");
            }
        }
        return other;
    }

    private RuntimeException failure(Caller caller, ModelSettings settings, URI address, HttpPort.Answer answer) {
        String said = "said " + answer.status() + reason(answer.body(), address);
        if (RetryRule.isTransient(answer.status())) {
            return new TransientChatException(said, RetryAfter.millisOfSeconds(answer.retryAfter()));
        }
        boolean unauthorised = answer.status() == 401 || answer.status() == 403;
        return new UnusableModelException("agent " + caller + ": the server " + said + "; "
                + (unauthorised ? remedyForKey(settings) : remedyForAddress(settings, address)));
    }

    private static String remedyForKey(ModelSettings settings) {
        return settings.keyVariable() == null
                ? "no key was sent: name the environment variable that holds it with key_variable"
                : "check the key in the environment variable " + settings.keyVariable();
    }

    /** Without the query, in which some servers take a key. */
    private static String remedyForAddress(ModelSettings settings, URI address) {
        return "check the model \"" + settings.model() + "\", api and base_url: the request went to "
                + ServerReason.shown(address);
    }

    private JsonNode json(String body, URI address) {
        try {
            return Json.read(body);
        } catch (JsonProcessingException e) {
            throw new TransientChatException(
                    "sent JSON that breaks off or is none: "
                            + ServerReason.line(e.getOriginalMessage(), secrets(address)),
                    0);
        }
    }

    /** Some gateways report an error with status 200. */
    private ChatReply reply(WireFormat format, JsonNode body, URI address) {
        try {
            return format.reply(body);
        } catch (WireFormat.MalformedAnswerException e) {
            throw new TransientChatException(
                    "sent an answer of another form: " + e.getMessage()
                            + (body.hasNonNull("error") ? reason(body.toString(), address) : ""),
                    0);
        }
    }

    /** The server's reason for an error in parentheses, or "". */
    private String reason(String body, URI address) {
        String line = ServerReason.of(body, secrets(address));
        return line.isEmpty() ? "" : " (" + line + ")";
    }

    private List<String> secrets(URI address) {
        List<String> secrets = new ArrayList<>(ServerReason.secretsIn(address));
        secrets.add(key);
        return secrets;
    }
}
