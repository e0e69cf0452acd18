package com.winemall.simulators.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;

/// Files with a JSON document in each line, in which versions before 1.1 kept their data. They are
/// imported at the first start, so that orders paid before an update can still be refunded.
@Component
public class Journal {

    private static final Logger log = LoggerFactory.getLogger(Journal.class);

    private final Path data;

    Journal(@Value("${data}") Path data) {
        this.data = data;
    }

    /// @param line stores a document; called again for the same one if the import was interrupted
    public void importOnce(String name, Consumer<String> line) {
        var file = data.resolve(name);
        if (Files.notExists(file)) {
            return;
        }
        try {
            try (var lines = Files.lines(file)) {
                lines.forEach(document -> {
                    try {
                        line.accept(document);
                    } catch (JacksonException e) {
                        log.atWarn().addKeyValue("file", file).log("incomplete line skipped");
                    }
                });
            }
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        log.atInfo().addKeyValue("file", file).log("journal imported");
    }
}
