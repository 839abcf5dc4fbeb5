package io.omerta.cli.agent;

import io.modelcontextprotocol.modern.McpSchema.CallToolOutcome;
import io.modelcontextprotocol.modern.McpSchema.CallToolRequest;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.ImageContent;
import io.modelcontextprotocol.modern.McpSchema.TextContent;
import io.modelcontextprotocol.modern.McpSchema.Tool;
import io.modelcontextprotocol.modern.McpSchema.ToolAnnotations;
import io.modelcontextprotocol.modern.server.McpAsyncNotifier;
import io.modelcontextprotocol.modern.server.McpAsyncResponse;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.feature.McpAsyncTool;
import io.modelcontextprotocol.modern.server.feature.McpAsyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import io.omerta.node.file.FileTrouble;
import io.omerta.node.rent.VmLostException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Carries out the calls of tools, each on a thread of its own, which is interrupted if the call is cancelled. */
final class ToolCalls implements McpAsyncToolRepository {
    static final int AT_ONCE_MAX = 512;

    /** As long as cancelled calls may take to clean up when the server ends. */
    private static final int PATIENCE_SECONDS = 10;

    /** Hosts give up on a call that reports no progress. */
    private static final int HEARTBEAT_SECONDS = 5;

    private final List<AgentTool> tools;
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, AT_ONCE_MAX, 1, TimeUnit.MINUTES, new SynchronousQueue<>());

    ToolCalls(List<AgentTool> tools) {
        this.tools = List.copyOf(tools);
    }

    @Override
    public Mono<ToolsPage> list(McpRequestContext context, @Nullable String cursor) {
        return Mono.just(ToolsPage.of(tools.stream()
                .map(tool -> declaration(tool, tool.input().schema()))
                .toList()));
    }

    @Override
    public Mono<McpAsyncTool> find(McpRequestContext context, String name) {
        return Mono.justOrEmpty(
                        tools.stream().filter(tool -> tool.name().equals(name)).findFirst())
                .map(tool -> McpAsyncTool.of(
                        declaration(tool, tool.input().enforcedSchema()),
                        (caller, request) ->
                                Mono.just(McpAsyncResponse.streaming(host -> begin(tool, request, host)))));
    }

    private static Tool declaration(AgentTool tool, Map<String, Object> input) {
        ToolAnnotations.Builder hints = ToolAnnotations.builder().readOnlyHint(tool.readOnly());
        if (tool.contained()) { // both are true by default, and some hosts then refuse a call that nobody approves
            hints.destructiveHint(false).openWorldHint(false);
        }
        return Tool.builder(tool.name(), input)
                .description(tool.description())
                .annotations(hints.build())
                .build();
    }

    private Mono<CallToolOutcome> begin(AgentTool tool, CallToolRequest request, McpAsyncNotifier host) {
        ToolArguments arguments = new ToolArguments(Objects.requireNonNullElse(request.arguments(), Map.of()));
        AtomicBoolean cancelled = new AtomicBoolean();
        AtomicInteger lines = new AtomicInteger();
        Consumer<String> say = line -> {
            if (!cancelled.get()) {
                synchronized (lines) { // progress must increase
                    host.progress(lines.incrementAndGet(), null, line).subscribe();
                }
            }
        };
        return Mono.create(answer -> {
            try {
                Future<?> call = threads.submit(() -> {
                    Disposable heartbeat = Flux.interval(Duration.ofSeconds(HEARTBEAT_SECONDS))
                            .subscribe(beat ->
                                    say.accept(tool.name() + " has run for " + (beat + 1) * HEARTBEAT_SECONDS + " s"));
                    CallToolResult result = call(tool, arguments, withoutRepeats(say));
                    heartbeat.dispose();
                    answer.success(result);
                });
                answer.onCancel(() -> {
                    cancelled.set(true);
                    call.cancel(true);
                });
            } catch (RejectedExecutionException e) {
                answer.success(result(AT_ONCE_MAX + " calls are under way; wait for one, and call again", true));
            }
        });
    }

    /** The node repeats what it waits for; the heartbeat already shows that a call goes on. */
    private static Consumer<String> withoutRepeats(Consumer<String> say) {
        AtomicReference<String> last = new AtomicReference<>("");
        return line -> {
            if (!line.equals(last.getAndSet(line))) {
                say.accept(line);
            }
        };
    }

    static CallToolResult call(AgentTool tool, ToolArguments arguments, Consumer<String> say) {
        try {
            Picture picture = tool.pictures().find(arguments).orElse(null);
            if (picture != null) {
                return CallToolResult.builder()
                        .addContent(ImageContent.builder(picture.base64(), picture.mediaType())
                                .build())
                        .isError(false)
                        .build();
            }
            return result(tool.action().run(arguments, say), false);
        } catch (VmLostException e) {
            return result(VmLostException.KIND + ": " + e.getMessage(), true);
        } catch (FileSystemException e) {
            return result(FileTrouble.describe(e), true);
        } catch (Throwable e) { // whatever it is, the agent is to know, and the server goes on
            return result(e.getMessage() == null ? e.toString() : e.getMessage(), true);
        }
    }

    private static CallToolResult result(String text, boolean failed) {
        return CallToolResult.builder()
                .addContent(TextContent.builder(text).build())
                .isError(failed)
                .build();
    }

    /** Takes no more calls, and waits a while for those that there are. */
    void awaitEnd() {
        threads.shutdown();
        try {
            boolean unused = threads.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
