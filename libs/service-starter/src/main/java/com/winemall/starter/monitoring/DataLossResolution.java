package com.winemall.starter.monitoring;

import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;

/// The body of a request to resolve a data loss.
@Schema(name = "RewindResolution")
public record DataLossResolution(@NotBlank @Size(max = 500) String reason) {}
