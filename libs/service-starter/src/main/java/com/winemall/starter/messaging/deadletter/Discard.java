package com.winemall.starter.messaging.deadletter;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;

/// The body of a request to discard a dead letter.
public record Discard(@NotBlank @Size(max = 500) String reason) {}
