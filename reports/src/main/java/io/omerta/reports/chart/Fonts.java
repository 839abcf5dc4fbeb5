package io.omerta.reports.chart;

/** Whether this machine can lay out text, which drawings need. Small containers and the nodes of clusters often cannot. */
public final class Fonts {
    /** What brings them. Java without a desktop does not ask for the libraries, on Debian from 13 on. */
    public static final String REMEDY =
            "install a font and its libraries (on Debian and Ubuntu: apt-get install fontconfig fonts-dejavu-core libharfbuzz0b)";

    private Fonts() {}

    /** Tried once, when first asked. */
    private static final class Trial {
        static final boolean PASSED = passes();

        private Trial() {}

        private static boolean passes() {
            // Before the first AWT class reads it: a report is often written where there is no display.
            System.setProperty("java.awt.headless", "true");
            try {
                ChartStyle.textWidth("0", ChartStyle.TICK_FONT);
                return true;
            } catch (LinkageError | InternalError | RuntimeException e) {
                // Which of them it is depends on what is missing: fonts, their configuration, or the native library.
                return false;
            }
        }
    }

    /** The same throughout a process. */
    public static boolean areThere() {
        return Trial.PASSED;
    }
}
