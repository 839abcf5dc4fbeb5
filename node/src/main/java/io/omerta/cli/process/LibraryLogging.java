package io.omerta.cli.process;

import static java.util.logging.Level.SEVERE;
import static java.util.logging.Level.WARNING;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import io.omerta.scenarios.run.model.PluginLog;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Lets libraries warn on standard error, and keeps them quiet otherwise. What they log within a simulation, from the level INFO, goes to
 * its {@link PluginLog} instead. Logback finds this class as a service; the same
 * in a logback.xml costs a tenth of a second more at every start.
 */
public final class LibraryLogging extends ContextAwareBase implements Configurator {
    @Override
    public ExecutionStatus configure(LoggerContext context) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%level %logger{0}: %msg%n");
        encoder.start();

        ConsoleAppender<ILoggingEvent> appender = new StepOrConsole();
        appender.setContext(context);
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();

        context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(appender);
        context.addTurboFilter(new WarningsOnly());
        for (Handler console : java.util.logging.Logger.getLogger("").getHandlers()) {
            console.setFilter(record -> !isTakenByStep(record));
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** For {@code java.util.logging}, and so for {@link System.Logger}. */
    private static boolean isTakenByStep(LogRecord record) {
        PluginLog log = PluginLog.current();
        if (log == null) {
            return false;
        }
        int level = record.getLevel().intValue();
        log.add(
                level >= SEVERE.intValue() ? "ERROR" : level >= WARNING.intValue() ? "WARN" : "INFO",
                String.valueOf(record.getLoggerName()),
                String.valueOf(new SimpleFormatter().formatMessage(record)),
                record.getThrown());
        return true;
    }

    /** Gives what libraries say from now on to a log of the program's own, one line each. */
    public static void into(Consumer<String> log) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
            root.detachAndStopAllAppenders();
            AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    String thrown = event.getThrowableProxy() == null
                            ? ""
                            : ": " + event.getThrowableProxy().getClassName() + " "
                                    + event.getThrowableProxy().getMessage();
                    log.accept(event.getFormattedMessage().lines().findFirst().orElse("") + thrown);
                }
            };
            appender.setContext(context);
            appender.start();
            root.addAppender(appender);
        }
        java.util.logging.Logger ofJava = java.util.logging.Logger.getLogger("");
        List.of(ofJava.getHandlers()).forEach(ofJava::removeHandler);
        ofJava.addHandler(new StreamHandler() {
            @Override
            public void publish(LogRecord record) {
                if (record.getLevel().intValue() >= WARNING.intValue()) {
                    LoggerFactory.getLogger(String.valueOf(record.getLoggerName()))
                            .warn(new SimpleFormatter().formatMessage(record), record.getThrown());
                }
            }
        });
    }

    private static final class StepOrConsole extends ConsoleAppender<ILoggingEvent> {
        @Override
        protected void append(ILoggingEvent event) {
            PluginLog log = PluginLog.current();
            if (log == null) {
                super.append(event);
                return;
            }
            log.add(
                    event.getLevel().toString(),
                    event.getLoggerName(),
                    String.valueOf(event.getFormattedMessage()),
                    event.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null);
        }
    }

    /** Acts on the whole context, because DSOL gives its loggers levels and appenders of their own. */
    private static final class WarningsOnly extends TurboFilter {
        @Override
        public FilterReply decide(
                @Nullable Marker marker,
                Logger logger,
                Level level,
                @Nullable String format,
                Object @Nullable [] arguments,
                @Nullable Throwable thrown) {
            boolean isOfStep = level.isGreaterOrEqual(Level.INFO) && logger.isAdditive() && PluginLog.current() != null;
            return isOfStep || level.isGreaterOrEqual(Level.WARN) ? FilterReply.NEUTRAL : FilterReply.DENY;
        }
    }
}
