package io.omerta.scenarios.live;

import io.omerta.http.Http;
import io.omerta.http.HttpException;
import io.omerta.http.Request;
import io.omerta.http.Response;
import io.omerta.http.rules.ServerReason;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.HttpPort;
import io.omerta.sim.agents.llm.TransientChatException;
import io.omerta.sim.agents.llm.UnusableModelException;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Carries the requests for language models, each once: the agents repeat them. */
final class WebClient implements HttpPort {
    private static final int ANSWER_BYTES_MAX = 16 << 20;

    private final Http http;

    WebClient(Function<String, @Nullable String> environment, CancellationToken cancellation) {
        this.http = new Http(environment, List.of(), cancellation::isCancelled);
    }

    @Override
    public Answer post(Call call) {
        Request request =
                Request.post(call.uri(), "application/json", call.body()).within(call.timeoutMillis());
        for (Map.Entry<String, String> header : call.headers().entrySet()) {
            request = request.with(header.getKey(), header.getValue()).hiding(header.getValue());
        }
        try (Response response = http.send(request)) {
            byte[] body = response.body().readNBytes(ANSWER_BYTES_MAX + 1);
            if (body.length > ANSWER_BYTES_MAX) {
                throw new TransientChatException("sent more than " + (ANSWER_BYTES_MAX >> 20) + " MiB", 0);
            }
            long waitMillis = response.retryAfterMillis();
            return new Answer(
                    response.status(),
                    waitMillis == 0 ? "" : BigDecimal.valueOf(waitMillis, 3).toPlainString(),
                    new String(body, StandardCharsets.UTF_8));
        } catch (HttpException e) {
            String message = "the model's server at " + ServerReason.shown(call.uri()) + " " + e.problemAndRemedy();
            throw switch (e.kind()) {
                case INVALID -> new UnusableModelException(message);
                case LASTING -> new UndecidedException(message, e);
                    // Also if it has never answered: a local server may still be starting.
                case TRANSIENT, UNREACHABLE -> new TransientChatException(e.problemAndRemedy(), 0, e.isLate());
            };
        } catch (IOException interrupted) {
            throw new CancellationException("interrupted while a language model was asked");
        }
    }
}
