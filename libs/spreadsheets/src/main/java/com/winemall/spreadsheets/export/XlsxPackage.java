package com.winemall.spreadsheets.export;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.SeekableByteChannel;
import java.util.Collections;
import java.util.Comparator;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/// Packs the parts of a workbook again, so that a reader can unzip it from its first byte on.
///
/// fastexcel 0.20.2 packs with opczip 1.2.0, which leaves the sizes out of each part's header and
/// writes them after the part in 64 bits, without announcing that in the header. Readers that use
/// the directory at the end of the file, such as Excel, do not mind. Readers of a stream, such as
/// `read-excel-file` and `exceljs` for Node.js, expect 32 bits and lose their place.
final class XlsxPackage {

    private XlsxPackage() {}

    /// Copies the parts without compressing them again, each with its sizes in its header. The
    /// sheets come last, because a reader of a stream needs their names and styles first.
    static void repack(SeekableByteChannel workbook, OutputStream out) throws IOException {
        try (var parts = ZipFile.builder().setSeekableByteChannel(workbook).get()) {
            var zip = new ZipArchiveOutputStream(out);
            zip.setUseZip64(Zip64Mode.Never);
            var entries = Collections.list(parts.getEntries());
            entries.sort(Comparator.comparing(it -> it.getName().startsWith("xl/worksheets/")));
            for (var part : entries) {
                var copy = new ZipArchiveEntry(part.getName());
                copy.setMethod(part.getMethod());
                copy.setCrc(part.getCrc());
                copy.setSize(part.getSize());
                copy.setCompressedSize(part.getCompressedSize());
                zip.addRawArchiveEntry(copy, parts.getRawInputStream(part));
            }
            zip.finish();
        }
    }
}
