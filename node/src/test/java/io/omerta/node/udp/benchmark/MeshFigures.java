package io.omerta.node.udp.benchmark;

import io.omerta.node.devnet.SessionFigures;
import java.util.List;
import java.util.Locale;

/**
 * Measures the mesh and prints a line for each figure, with what is expected of it. Times are computing time, except where a
 * line says otherwise: a busy machine does not change them much.
 */
public final class MeshFigures {
    private MeshFigures() {}

    public static void main(String[] arguments) throws Exception {
        List<String> chosen = List.of(arguments);
        if (chosen.size() < 2 || chosen.contains("handshake")) {
            HandshakeFigures.measure();
        }

        if (chosen.size() < 2 || chosen.contains("stream")) {
            StreamFigures.measure();
        }
        if (chosen.size() < 2 || chosen.contains("flood")) {
            FloodFigures.measure();
        }
        if (chosen.contains("session")) {
            SessionFigures.measure(MeshFigures::print);
        }
        if (chosen.size() < 2 || chosen.contains("moving")) {
            MovingFigures.measure();
        }
    }

    static void print(String what, double value, String unit, String expected) {
        System.out.println(String.format(Locale.ROOT, "%-45s %10.3f %-8s %s", what, value, unit, expected));
    }
}
