package io.omerta.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LibraryLoggingTest {
    /** Set up as Logback does it by itself, so that the tests also show that it finds the service; DSOL changes the common one. */
    private final LoggerContext context = new LoggerContext();

    @BeforeEach
    void begin() throws JoranException {
        new ContextInitializer(context).autoConfig();
    }

    @Test
    void warningsGoToStandardError() {
        ConsoleAppender<?> appender = assertInstanceOf(
                ConsoleAppender.class,
                context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("stderr"));

        assertEquals("System.err", appender.getTarget());
        assertTrue(context.getLogger("library").isWarnEnabled());
    }

    @Test
    void aLoggerThatWasSetToTraceStaysQuietBelowWarnings() {
        Logger chatty = context.getLogger("chatty");
        chatty.setLevel(Level.TRACE);

        assertFalse(chatty.isInfoEnabled());
        assertTrue(chatty.isWarnEnabled());
    }
}
