package io.omerta.cli.agent;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Something that an agent can have done.
 *
 * @param name by which it is called
 * @param description what an agent must know to use it well
 * @param readOnly whether it changes nothing, so that its user need not be asked
 * @param pictures answers in place of the action if a call asks for an image
 * @param contained whether it destroys nothing, spends nothing and reaches nothing outside the simulator
 */
public record AgentTool(
        String name,
        String description,
        boolean readOnly,
        ToolInput input,
        Action action,
        Picture.Source pictures,
        boolean contained) {
    /** A tool that may act on the outside world. */
    public AgentTool(
            String name,
            String description,
            boolean readOnly,
            ToolInput input,
            Action action,
            Picture.Source pictures) {
        this(name, description, readOnly, input, action, pictures, false);
    }

    /** A tool that answers only with text. */
    public AgentTool(String name, String description, boolean readOnly, ToolInput input, Action action) {
        this(name, description, readOnly, input, action, arguments -> Optional.empty());
    }

    AgentTool with(Action other) {
        return new AgentTool(name, description, readOnly, input, other, pictures, contained);
    }

    AgentTool asContained() {
        return new AgentTool(name, description, readOnly, input, action, pictures, true);
    }

    /** Does it. */
    public interface Action {
        /**
         * Is interrupted if the agent cancels the call.
         *
         * @param say takes a line for each step of something that takes its time
         * @return text for the agent
         * @throws ToolException if nothing comes of it, with the reason
         */
        String run(ToolArguments arguments, Consumer<String> say) throws Exception;
    }
}
