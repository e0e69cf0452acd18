package com.winemall.orchestrator.saga;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;

/// Whether a command executes its step or compensates it.
public enum Direction {
    FORWARD("/forward"),
    COMPENSATE("/compensate");

    private final String commandIdSuffix;

    Direction(String commandIdSuffix) {
        this.commandIdSuffix = commandIdSuffix;
    }

    /// Returns how the IDs of these commands end. Sagas store the IDs, so it must never change.
    public String commandIdSuffix() {
        return commandIdSuffix;
    }

    /// Returns the ID of a step's command in this direction.
    public CommandId commandId(OrderId order, String step) {
        return new CommandId(order + "/" + step + commandIdSuffix);
    }
}
