package com.winemall.product.pos;

import java.time.Instant;
import java.time.LocalDate;

/// The sales of one register and day that have no receipt numbers. A file replaces another by
/// adding reports of the differences, so that a count in between stays correct.
///
/// Their references are `day/2026-03-01/register/file time#revision`. Only a file that was added to
/// the day's first one is named, and the register and the time may be empty.
///
/// @param register what distinguishes several files of one day; may be empty
record SalesDay(LocalDate day, String register) {

    /// Returns how the references of the day's lines begin. The console knows this form.
    String prefix() {
        return "day/%s/%s/".formatted(day, register.replace("/", "%2F"));
    }

    boolean has(UpdateLine line) {
        return line.reference().startsWith(prefix());
    }

    /// Returns the line as one of the named file, if it is of this day.
    UpdateLine inFile(String name, UpdateLine line) {
        return has(line)
                ? line.withReference(
                        prefix() + name + line.reference().substring(prefix().length()))
                : line;
    }

    /// The sum of all revisions of a report.
    ///
    /// @param reference the reference without the revision
    /// @param at the time of the latest units
    record Total(String reference, int quantity, Instant at, int revisions) {}
}
