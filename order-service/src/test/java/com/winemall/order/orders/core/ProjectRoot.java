package com.winemall.order.orders.core;

import java.nio.file.Files;
import java.nio.file.Path;

/// Finds files from any working directory, because the mutation tests run in another module's.
public final class ProjectRoot {

    private ProjectRoot() {}

    public static Path resolve(String file) {
        var directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve(".mvn"))) {
            directory = directory.getParent();
        }
        return directory.resolve(file);
    }
}
