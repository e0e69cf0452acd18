package com.winemall.orchestrator.saga;

/// Whether a command executes its step or compensates it.
public enum Direction {
    FORWARD,
    COMPENSATE
}
