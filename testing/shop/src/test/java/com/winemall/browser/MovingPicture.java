package com.winemall.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ScreenshotAnimations;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;

/// Writes screenshots of a page as a GIF that repeats for ever.
final class MovingPicture implements AutoCloseable {

    /// The data of Netscape's extension for an endless loop.
    private static final byte[] ENDLESS = {1, 0, 0};

    private final Page page;
    private final ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
    private final ImageOutputStream output;

    MovingPicture(Page page, Path file) throws IOException {
        this.page = page;
        Files.deleteIfExists(file);
        output = ImageIO.createImageOutputStream(file.toFile());
        writer.setOutput(output);
        writer.prepareWriteSequence(null);
    }

    /// Adds what the page shows now.
    void addFrame(Duration shownFor) throws IOException {
        var options = new Page.ScreenshotOptions().setAnimations(ScreenshotAnimations.DISABLED);
        var frame = ImageIO.read(new ByteArrayInputStream(page.screenshot(options)));
        writer.writeToSequence(new IIOImage(frame, null, metadata(frame, shownFor)), null);
    }

    private IIOMetadata metadata(BufferedImage frame, Duration shownFor) throws IOException {
        var metadata = writer.getDefaultImageMetadata(new ImageTypeSpecifier(frame), null);
        var format = metadata.getNativeMetadataFormatName();
        var root = new IIOMetadataNode(format);

        var timing = new IIOMetadataNode("GraphicControlExtension");
        timing.setAttribute("delayTime", Long.toString(shownFor.toMillis() / 10));
        timing.setAttribute("disposalMethod", "none");
        timing.setAttribute("userInputFlag", "FALSE");
        timing.setAttribute("transparentColorFlag", "FALSE");
        timing.setAttribute("transparentColorIndex", "0");
        root.appendChild(timing);

        var loop = new IIOMetadataNode("ApplicationExtension");
        loop.setAttribute("applicationID", "NETSCAPE");
        loop.setAttribute("authenticationCode", "2.0");
        loop.setUserObject(ENDLESS);
        root.appendChild(new IIOMetadataNode("ApplicationExtensions")).appendChild(loop);

        // Without the default colour table, the writer chooses the colours that fit this frame.
        metadata.setFromTree(format, root);
        return metadata;
    }

    @Override
    public void close() throws IOException {
        try (output) {
            writer.endWriteSequence();
        }
    }
}
