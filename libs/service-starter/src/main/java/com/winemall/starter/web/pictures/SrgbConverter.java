package com.winemall.starter.web.pictures;

import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.ColorConvertOp;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import javax.imageio.IIOException;

/// Converts a decoded picture to sRGB, which is how browsers show a file without a colour profile.
///
/// It reads the raw samples, because Java 2D treats grey samples as linear light and so brightens
/// them.
final class SrgbConverter {

    private static final int SAMPLE_MAX = 0xFFFF;

    private SrgbConverter() {}

    /// @throws IIOException if the picture is in CMYK and has no profile
    static BufferedImage convert(BufferedImage picture) throws IIOException {
        var space = picture.getColorModel().getColorSpace();
        if (space.isCS_sRGB()) {
            return picture;
        } else if (space.getType() == ColorSpace.TYPE_GRAY) {
            return convertRows(picture, ICC_Profile.getInstance(ColorSpace.CS_sRGB));
        } else if (space instanceof ICC_ColorSpace icc) {
            return convertRows(picture, icc.getProfile());
        }
        throw new IIOException("The colour space has no profile");
    }

    /// Works row by row, so that only the result takes further memory.
    private static BufferedImage convertRows(BufferedImage picture, ICC_Profile profile) {
        int width = picture.getWidth();
        var model = picture.getColorModel();
        int type = model.hasAlpha() ? BufferedImage.TYPE_INT_ARGB : BufferedImage.TYPE_INT_RGB;
        var result = new BufferedImage(width, picture.getHeight(), type);
        var conversion =
                new ColorConvertOp(
                        new ICC_Profile[] {profile, ICC_Profile.getInstance(ColorSpace.CS_sRGB)},
                        null);
        var source = row(DataBuffer.TYPE_USHORT, width, profile.getNumComponents());
        var target = row(DataBuffer.TYPE_BYTE, width, 3);
        int colours = model.getNumColorComponents();
        for (int y = 0; y < picture.getHeight(); y++) {
            for (int x = 0; x < width; x++) {
                for (int band = 0; band < source.getNumBands(); band++) {
                    source.setSample(x, 0, band, sample(picture, x, y, band % colours));
                }
            }
            conversion.filter(source, target);
            for (int x = 0; x < width; x++) {
                int pixel = model.hasAlpha() ? sample(picture, x, y, colours) >> 8 : 0;
                for (int band = 0; band < 3; band++) {
                    pixel = (pixel << 8) | target.getSample(x, 0, band);
                }
                result.setRGB(x, y, pixel);
            }
        }
        return result;
    }

    private static WritableRaster row(int type, int width, int bands) {
        return Raster.createInterleavedRaster(type, width, 1, bands, null);
    }

    /// Returns a sample as the file has it, scaled to 16 bits.
    private static int sample(BufferedImage picture, int x, int y, int band) {
        var model = picture.getColorModel();
        long value =
                model instanceof IndexColorModel
                        ? (Integer.rotateLeft(picture.getRGB(x, y), 8 * (band + 2)) & 0xFF)
                        : picture.getRaster().getSample(x, y, band);
        return (int) (value * SAMPLE_MAX / ((1 << model.getComponentSize(band)) - 1));
    }
}
