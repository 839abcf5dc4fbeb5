package io.omerta.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.JobRequests;
import io.omerta.node.rent.api.JobOutput;
import io.omerta.node.rent.shell.Streams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Shows an agent what the tasks of its jobs have written. */
final class JobOutputTools {
    /** Of the table in a job's report. */
    private static final int REPORT_TOKENS = 4_000;

    private static final long POLL_MILLIS = 500;
    private static final JsonMapper JSON = new JsonMapper();

    private final Path socket;
    private final AgentTool status;

    /** @param status swarm_status, which lists the agent's jobs */
    JobOutputTools(Path socket, AgentTool status) {
        this.socket = socket;
        this.status = status;
    }

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "swarm_results",
                        "A table of a job's ended tasks: argument, exit status, the end of each stream, and files with their bytes.",
                        true,
                        job().optionalNumber("from", 0, Integer.MAX_VALUE, "First task (default: 0).")
                                .optionalNumber("bytes", 0, 2_000, "Of each stream (default: 200).")
                                .optionalFlag("failed_only", "Leave out the tasks that succeeded."),
                        (arguments, say) -> table(mine(arguments), arguments, AnswerSize.PIECE_TOKENS)
                                .toString()),
                new AgentTool(
                        "swarm_logs",
                        "The next piece of what a running or ended task has written.",
                        true,
                        GuestTools.withOffsets(job().number("task", 0, Integer.MAX_VALUE, "Its number."))
                                .optionalNumber(
                                        "attempt", 0, Integer.MAX_VALUE, "From the last answer; a new one starts at 0.")
                                .optionalNumber("wait_seconds", 0, 3_600, "Wait this long for output (default: 0)."),
                        (arguments, say) -> log(arguments)));
    }

    private static ToolInput job() {
        return new ToolInput().text("job", "Its id, from swarm_run.");
    }

    /** A tool that reports on a job gets the first rows too. An exit status of 0 does not show that a task did its work. */
    AgentTool withTable(AgentTool tool) {
        return tool.with((arguments, say) -> {
            String answer = tool.action().run(arguments, say);
            if (JSON.readTree(answer) instanceof ObjectNode report && report.has("results")) {
                return report.setAll(table(report.path("job").asText(), new ToolArguments(Map.of()), REPORT_TOKENS))
                        .toString();
            }
            return answer;
        });
    }

    private String mine(ToolArguments arguments) throws Exception {
        String job = arguments.text("job");
        JsonNode jobs = JSON.readTree(status.action().run(new ToolArguments(Map.of()), line -> {}))
                .path("jobs");
        if (jobs.valueStream().noneMatch(each -> each.asText().equals(job))) {
            throw new ToolException("you have no job \"" + job + "\"; swarm_status without a job lists yours");
        }
        return job;
    }

    private ObjectNode table(String job, ToolArguments arguments, int tokensMax) throws IOException {
        ObjectNode whole = JobOutput.of(socket, job)
                .table(new JobRequests.JobTable(
                        job,
                        (int) arguments.number("from", 0),
                        JobRequests.JobTable.ROWS_MAX,
                        (int) arguments.number("bytes", JobRequests.JobTable.BYTES_USUAL),
                        arguments.flag("failed_only")));
        JsonNode rows = whole.path("rows");
        rows.forEach(row -> ((ObjectNode) row)
                .removeIf(cell ->
                        cell.isContainerNode() ? cell.isEmpty() : cell.asText().isEmpty()));
        IntFunction<ObjectNode> first = count -> {
            ObjectNode table = JSON.createObjectNode();
            rows.valueStream().limit(count).forEach(table.putArray("rows")::add);
            JsonNode next = count < rows.size() ? rows.path(count).path("task") : whole.path("next");
            return next.isMissingNode() ? table : table.put("more", "call swarm_results with from " + next);
        };
        return first.apply(Math.max(
                1,
                AnswerSize.most(
                        rows.size(),
                        count -> AnswerSize.tokens(first.apply(count).toString()) <= tokensMax)));
    }

    private String log(ToolArguments arguments) throws Exception {
        JobRequests.JobLog request = new JobRequests.JobLog(
                mine(arguments),
                (int) arguments.number("task", 0),
                (int) arguments.number("attempt", 0),
                arguments.number("offset", 0),
                arguments.number("error_offset", 0));
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(arguments.number("wait_seconds", 0));
        while (true) {
            JobOutput.Log log = JobOutput.of(socket, request.id()).log(request, AnswerSize.PIECE_BYTES);
            Streams streams = log.streams();
            if (!streams.isRunning()
                    || streams.out().content().hasRemaining()
                    || streams.err().content().hasRemaining()
                    || System.nanoTime() - until >= 0) {
                return MachineWork.streams(streams.state().put("attempt", log.attempt()), streams);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
