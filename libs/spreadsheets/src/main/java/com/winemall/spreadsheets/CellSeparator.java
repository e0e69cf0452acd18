package com.winemall.spreadsheets;

import java.util.stream.Stream;

/// The character between the cells of a text file.
public enum CellSeparator {
    TAB('\t'),
    SEMICOLON(';'),
    COMMA(','),
    PIPE('|');

    final char character;

    CellSeparator(char character) {
        this.character = character;
    }

    static CellSeparator of(char character) {
        return Stream.of(values())
                .filter(it -> it.character == character)
                .findFirst()
                .orElseThrow();
    }
}
