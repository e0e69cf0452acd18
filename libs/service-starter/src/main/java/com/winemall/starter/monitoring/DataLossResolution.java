package com.winemall.starter.monitoring;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;

/// A request to mark a data loss as resolved.
///
/// @param reason why the data loss is considered resolved
public record DataLossResolution(@NotBlank @Size(max = 500) String reason) {}
