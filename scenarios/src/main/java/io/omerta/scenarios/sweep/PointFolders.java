package io.omerta.scenarios.sweep;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The way from a sweep to the folders of its points, which its table holds as links. */
public final class PointFolders {
    /** The first column of the table of points. */
    static final String NUMBER = "point";

    /** Its second column. */
    public static final String LINK = "report";

    private PointFolders() {}

    /**
     * The folder of a point.
     *
     * @param folder that of the sweep
     * @throws InvalidInputException if there is no such point, or its folder is gone
     */
    public static Path find(RunResult sweep, Path folder, int point) throws IOException {
        Table table = sweep.tables().stream()
                .filter(each ->
                        each.id().equals(SweepReport.TABLE) && each.columns().contains(LINK))
                .findFirst()
                .orElseThrow(() -> new InvalidInputException("--point needs a grid or a Latin hypercube, and " + folder
                        + " is none; give the folder of the run itself, without --point"));
        List<List<String>> rows = table.rows();
        String link = rows.stream()
                .filter(row -> row.get(0).equals(Integer.toString(point)))
                .map(row -> row.get(1))
                .findFirst()
                .orElseThrow(() -> new InvalidInputException(folder + " has no point " + point + "; its "
                        + rows.stream().map(List::getFirst).distinct().count() + " points have numbers from "
                        + rows.get(0).get(0) + " to "
                        + rows.get(rows.size() - 1).get(0)));
        Path place = folder.toRealPath().resolve(link).resolveSibling("").normalize();
        if (!Files.isDirectory(place)) {
            throw new InvalidInputException("the folder of point " + point + ", " + place
                    + ", is missing; restore it, or run the sweep again: "
                    + sweep.manifest().replayCommand());
        }
        return place;
    }
}
