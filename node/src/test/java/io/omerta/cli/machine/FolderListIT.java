package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderListIT {
    @TempDir
    Path folder;

    private int sh(String script) throws Exception {
        return new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .inheritIO()
                .start()
                .waitFor();
    }

    @Test
    void tarPacksAllButThePrivateFilesWhateverTheirNames() throws Exception {
        assertEquals(
                0,
                sh(
                        """
                mkdir -p real/.git real/a+b/empty got; cd real
                touch .env .git/config a+b/.env.local a+b/-C 'back\\nslash' "$(printf 'r\\351\\nx')"
                ln -s .env inner; ln -s real ../project"""));
        FolderList list = new FolderList();
        list.add(folder, "project");
        list.write(folder, folder.resolve("list"));

        assertEquals(
                List.of("project/.env", "project/.git", "project/a+b/.env.local"),
                list.leftOut().names());
        assertEquals(
                0,
                sh(
                        """
                tar -cf - -C . --no-recursion --null -T list | tar -xf - -C got
                rm -r real/.env real/.git real/a+b/.env.local
                [ "$(cd real; find . | sort)" = "$(cd got/project; find . | sort)" ]"""));
    }
}
