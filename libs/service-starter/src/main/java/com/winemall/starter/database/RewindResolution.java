package com.winemall.starter.database;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;

/// The body of a request to resolve a rewind.
public record RewindResolution(@NotBlank @Size(max = 500) String reason) {}
