package com.winemall.gateway.overload;

/// The decision of the [WaitingRoom] about a request for a document.
public sealed interface Admission {

    /// The room is not in use, so a shared cache may store the document.
    record Unrestricted() implements Admission {}

    /// It is this visitor's turn. No other may have the document.
    record Admitted() implements Admission {}

    /// A pass or an access token skips the queue. No other visitor may have the document.
    record Skipped() implements Admission {}

    /// @param ahead an estimate of the visitors ahead, at this gateway
    /// @param percent the progress of the wait, as a percentage
    record Waiting(int ahead, int percent, int refreshSeconds) implements Admission {}

    /// The room is full, or the visitor's IP address has reached its limit.
    record Full(int refreshSeconds) implements Admission {}
}
