package io.omerta.sim.economics.market;

import io.omerta.sim.economics.market.TaskLadder.Task;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.NamedFile;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.SourcedFile;
import io.omerta.sim.schema.TextSchema;
import java.util.List;

/** Declares files that say what an hour of compute is worth by what is done with it. */
public final class TaskValueTable {
    private static final int MOST = 100;

    private static final Key<String> NAME =
            Key.required("name", TextSchema.free("a name", "precomputation"), "Description of the task.");
    private static final Key<Long> HUMAN = Key.required(
            "human",
            QuantitySchema.moneyAtLeast(0),
            "Value of an hour to human consumers; 0 ucr if they have no such task.");
    private static final Key<Long> MACHINE = Key.required(
            "machine",
            QuantitySchema.moneyAtLeast(0),
            "Value of an hour to automated consumers; 0 ucr if they have no such task.");
    private static final SchemaNode<Task> ONE = ObjectSchema.of(
            "a task",
            List.of(NAME, HUMAN, MACHINE),
            fields -> new Task(fields.get(NAME), fields.get(HUMAN), fields.get(MACHINE)));
    private static final Key<List<Task>> TASKS = Key.required(
            "tasks",
            new ListSchema<>("tasks", ONE, 1, MOST),
            "The tasks, all equally frequent. Values are per hour of the most expensive hardware class.");

    public static final NamedFile<TaskLadder> FILE = new NamedFile<>(
            "task table",
            "tasks",
            List.of("economic-analysis", "paper"),
            SourcedFile.of("a task table", List.of(TASKS), fields -> new TaskLadder(fields.get(TASKS)))
                    .checking(TaskValueTable::check));

    private TaskValueTable() {}

    private static void check(Fields fields) {
        List<Task> tasks = fields.find(TASKS);
        if (tasks != null
                && (tasks.stream().allMatch(task -> task.humanMicros() == 0)
                        || tasks.stream().allMatch(task -> task.machineMicros() == 0))) {
            fields.problem(TASKS, "human and automated consumers each need a task with a value above 0", "");
        }
    }
}
