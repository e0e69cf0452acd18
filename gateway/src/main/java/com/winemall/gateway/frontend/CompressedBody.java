package com.winemall.gateway.frontend;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// A response body that is compressed once.
final class CompressedBody {

    private final byte[] plain;
    private final byte[] gzipped;

    CompressedBody(byte[] plain) {
        this.plain = plain;
        this.gzipped = gzip(plain);
    }

    private static byte[] gzip(byte[] plain) {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(plain);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// @param accepted the header `Accept-Encoding`
    static boolean acceptsGzip(@Nullable String accepted) {
        return accepted != null && accepted.contains("gzip");
    }

    /// Returns the shared array, which the caller must not change.
    byte[] bytes(boolean isGzipped) {
        return isGzipped ? gzipped : plain;
    }
}
