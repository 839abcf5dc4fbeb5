package io.omerta.reports.chart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.SplittableRandom;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

final class PngImageTest {
    @Test
    void everyPixelIsReadBackByTheReaderOfTheRuntime() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            BufferedImage image = patches(new SplittableRandom(seed));

            BufferedImage read = ImageIO.read(new ByteArrayInputStream(PngImage.of(image)));

            assertArrayEquals(pixels(image), pixels(read), "seed " + seed);
        }
    }

    /** From noise to rows that hardly differ. */
    private static BufferedImage patches(SplittableRandom random) {
        BufferedImage image =
                new BufferedImage(random.nextInt(1, 200), random.nextInt(1, 100), BufferedImage.TYPE_INT_RGB);
        int oneIn = 1 << random.nextInt(8);
        for (int y = 0; y < image.getHeight(); y++) {
            for (int x = 0; x < image.getWidth(); x++) {
                image.setRGB(x, y, random.nextInt(oneIn) == 0 ? random.nextInt() : image.getRGB(x, Math.max(0, y - 1)));
            }
        }
        return image;
    }

    private static int[] pixels(BufferedImage image) {
        return image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    }
}
