package com.winemall.firstcome.pool;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.UUID;

/// An entry that is still queued at the gateway, behind a batch. It carries no JWT, so it can be
/// rejected, but never admitted (ADR 51).
///
/// @param sameAs the index of an entry in the batch that has the same pool and the same body
/// @param request the idempotency key, without line breaks; empty if there is none
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"sameAs", "person", "request"})
public record BacklogEntry(int sameAs, UUID person, String request) {}
