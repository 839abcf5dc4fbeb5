package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.rent.shell.GuestCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** Tool calls that return a handle at once, for hosts that time out in spite of progress. They end with the server. */
final class BackgroundCalls implements AutoCloseable {
    static final String ARGUMENT = "background";
    static final String DESCRIPTION = "Return a handle for machine_output at once.";

    private static final int RUNNING_MAX = 64;
    private static final int KEPT_MAX = 1_000;
    private static final int CLEANUP_SECONDS = 10;
    private static final JsonMapper JSON = new JsonMapper();

    private record Call(Future<String> result, AtomicReference<String> progress) {}

    private final Map<String, Call> calls = new LinkedHashMap<>();
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, RUNNING_MAX, 1, TimeUnit.SECONDS, new SynchronousQueue<>());

    /** Adds the argument to a tool that answers in JSON. */
    AgentTool offer(AgentTool tool) {
        return new AgentTool(
                tool.name(),
                tool.description(),
                tool.readOnly(),
                tool.input().optionalFlag(ARGUMENT, DESCRIPTION),
                (arguments, say) -> arguments.flag(ARGUMENT)
                        ? start(tool, arguments)
                        : tool.action().run(arguments, say));
    }

    /** The same for a tool that answers in plain text. */
    AgentTool offerText(AgentTool tool) {
        return offer(tool.with((arguments, say) -> {
            String text = tool.action().run(arguments, say);
            return arguments.flag(ARGUMENT) ? JSON.writeValueAsString(text) : text;
        }));
    }

    private synchronized String start(AgentTool tool, ToolArguments arguments) {
        if (calls.size() >= KEPT_MAX) {
            calls.values().stream()
                    .filter(call -> call.result().isDone())
                    .findFirst()
                    .ifPresent(calls.values()::remove);
        }
        String handle = "call-" + GuestCommand.newName();
        AtomicReference<String> progress = new AtomicReference<>("started");
        try {
            calls.put(handle, new Call(threads.submit(() -> tool.action().run(arguments, progress::set)), progress));
        } catch (RejectedExecutionException e) {
            throw new ToolException(RUNNING_MAX + " calls run in the background; wait for one with machine_output");
        }
        return started(handle);
    }

    static String started(String handle) {
        return JSON.createObjectNode()
                .put("handle", handle)
                .put("running", true)
                .toPrettyString();
    }

    private synchronized Call find(String handle) {
        Call call = calls.get(handle);
        if (call == null) {
            throw new ToolException("this server knows no handle \"" + handle + "\"; machine_list shows your VMs");
        }
        return call;
    }

    /** The result of a call, or its progress if it does not end within the time. */
    String await(String handle, long seconds) throws Exception {
        Call call = find(handle);
        ObjectNode answer = JSON.createObjectNode().put("running", false);
        try {
            answer.set("result", JSON.readTree(call.result().get(seconds, TimeUnit.SECONDS)));
        } catch (TimeoutException e) {
            answer.put("running", true).put("progress", call.progress().get());
        } catch (CancellationException e) {
            answer.put("cancelled", true);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
        return answer.toPrettyString();
    }

    String cancel(String handle) throws Exception {
        find(handle).result().cancel(true);
        return await(handle, 0);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            boolean unused = threads.awaitTermination(CLEANUP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
