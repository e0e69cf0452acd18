package com.winemall.order.settings.forms;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/// An update to one settings section, with optimistic locking.
///
/// @param basedOn the settings version that the client last read
/// @param value the complete new contents of the section
public record Edit<T>(@Min(0) long basedOn, @NotNull @Valid T value) {}
