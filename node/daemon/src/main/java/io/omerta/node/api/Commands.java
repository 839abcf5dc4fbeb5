package io.omerta.node.api;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The table of all commands. A request is a JSON object with a {@code command}, its record's fields and perhaps an {@code api}. */
public final class Commands {
    /** Of the local API. */
    public static final int VERSION = 1;

    private static final Map<String, Class<? extends Request>> RECORDS = Map.ofEntries(
            entry("alive", NodeRequests.Alive.class),
            entry("status", NodeRequests.Status.class),
            entry("peers", NodeRequests.Peers.class),
            entry("connect", NodeRequests.Connect.class),
            entry("connection", NodeRequests.Connection.class),
            entry("nat", NodeRequests.Nat.class),
            entry("relay", NodeRequests.Relay.class),
            entry("ping", NodeRequests.Ping.class),
            entry("tx", NodeRequests.Tx.class),
            entry("chain", NodeRequests.Blocks.class),
            entry("trust", NodeRequests.Trust.class),
            entry("admit", NodeRequests.Admit.class),
            entry("expel", NodeRequests.Expel.class),
            entry("handover", NodeRequests.Handover.class),
            entry("members", NodeRequests.MemberList.class),
            entry("invite", NodeRequests.NewInvite.class),
            entry("name", NodeRequests.Name.class),
            entry("rekey", NodeRequests.Rekey.class),
            entry("drain", NodeRequests.Drain.class),
            entry("page", NodeRequests.Page.class),
            entry("owner", NodeRequests.Owner.class),
            entry("lending", NodeRequests.LendingForm.class),
            entry("lend", NodeRequests.Lend.class),
            entry("reload", NodeRequests.Reload.class),
            entry("stop", NodeRequests.Stop.class),
            entry("pay", LedgerRequests.Pay.class),
            entry("payment", LedgerRequests.Payment.class),
            entry("history", LedgerRequests.Payments.class),
            entry("earnings", LedgerRequests.Earned.class),
            entry("wallet", LedgerRequests.Wallet.class),
            entry("witnesses", LedgerRequests.Witnesses.class),
            entry("supply", LedgerRequests.Supply.class),
            entry("audit", LedgerRequests.Audit.class),
            entry("force-risk", LedgerRequests.ForceRisk.class),
            entry("migrate", LedgerRequests.Migrate.class),
            entry("version", VmRequests.Version.class),
            entry("images", VmRequests.Images.class),
            entry("offers", VmRequests.Offers.class),
            entry("list", VmRequests.ListVms.class),
            entry("request", VmRequests.Rent.class),
            entry("find", VmRequests.Find.class),
            entry("keep", VmRequests.Keep.class),
            entry("release", VmRequests.Release.class),
            entry("console", VmRequests.Console.class),
            entry("extend", VmRequests.Extend.class),
            entry("forward", VmRequests.Forward.class),
            entry("close_forward", VmRequests.CloseForward.class),
            entry("connect_port", VmRequests.ConnectPort.class),
            entry("end_input", VmRequests.EndInput.class),
            entry("ended", VmRequests.Ended.class),
            entry("exec", VmRequests.Exec.class),
            entry("process_output", VmRequests.ProcessOutput.class),
            entry("process_kill", VmRequests.KillProcess.class),
            entry("read_file", VmRequests.ReadFile.class),
            entry("write_file", VmRequests.WriteFile.class),
            entry("upload", VmRequests.Upload.class),
            entry("download", VmRequests.Download.class),
            entry("pull_image", VmRequests.PullImage.class),
            entry("save_image", VmRequests.SaveImage.class),
            entry("remove_image", VmRequests.RemoveImage.class),
            entry("fetch_image", VmRequests.FetchImage.class),
            entry("provider", VmRequests.Provider.class),
            entry("rented_out", VmRequests.RentedOut.class),
            entry("take_back", VmRequests.Reclaim.class),
            entry("job_submit", JobRequests.SubmitJob.class),
            entry("job_retry", JobRequests.RetryJob.class),
            entry("job", JobRequests.ViewJob.class),
            entry("job_outcome", JobRequests.JobOutcome.class),
            entry("job_table", JobRequests.JobTable.class),
            entry("job_log", JobRequests.JobLog.class),
            entry("job_hold", JobRequests.HoldJob.class),
            entry("job_end", JobRequests.EndJob.class),
            entry("swarm_forget", JobRequests.ForgetJob.class),
            entry("job_list", JobRequests.ListJobs.class),
            entry("swarm_list", JobRequests.ListJobEnds.class),
            entry("pool", JobRequests.StartPool.class),
            entry("pool_scale", JobRequests.ScalePool.class));

    private static final Map<Class<?>, String> NAMES =
            RECORDS.entrySet().stream().collect(Collectors.toUnmodifiableMap(Map.Entry::getValue, Map.Entry::getKey));

    private Commands() {}

    /** The record of each command. */
    public static SortedMap<String, Class<? extends Request>> all() {
        return new TreeMap<>(RECORDS);
    }

    public static String name(Request request) {
        String name = NAMES.get(request.getClass());
        if (name == null) {
            throw new IllegalStateException("the table of commands lacks " + request.getClass());
        }
        return name;
    }

    /** @throws InvalidRequestException if it is not exactly a request of this table */
    public static Request read(JsonNode json) {
        if (json.has("api") && !(json.get("api").isInt() && json.get("api").asInt() == VERSION)) {
            throw new InvalidRequestException("\"api\": this node has version " + VERSION + " of the local API, not "
                    + Shape.words(json.get("api")) + "; use a node and a client of the same release");
        }
        if (!(json instanceof ObjectNode object) || !json.path("command").isTextual()) {
            throw new InvalidRequestException("a request is an object with the string \"command\"");
        }
        String command = json.get("command").asText();
        Class<? extends Request> type = RECORDS.get(command);
        if (type == null) {
            throw new InvalidRequestException("this node knows no command \"" + Binding.shown(command) + "\""
                    + Binding.nearest(command, all().keySet()));
        }
        ObjectNode fields = object.objectNode().setAll(object);
        return Binding.read(fields.remove(List.of("api", "command")), type);
    }

    /** What {@link #read} reads. */
    public static ObjectNode write(Request request) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("command", name(request))
                .setAll(Binding.write(request));
    }
}
