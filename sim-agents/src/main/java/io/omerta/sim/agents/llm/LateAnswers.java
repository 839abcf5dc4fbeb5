package io.omerta.sim.agents.llm;

/** Makes a missed timeout an answer, so that the cassette has it and a replay misses the same ones. */
final class LateAnswers {
    private LateAnswers() {}

    static ChatPort before(ChatPort model) {
        return (caller, request) -> {
            try {
                return model.ask(caller, request);
            } catch (TransientChatException failure) {
                if (!failure.isLate()) {
                    throw failure;
                }
                return new ChatReply(ChatReply.Ending.LATE, "", Json.object(), "", 0, 0);
            }
        };
    }
}
