package com.winemall.order.orders.offline;

import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.input.StrictBody;
import java.util.UUID;

/// The part of a request with which staff record money. Each endpoint has a record of its own,
/// because generated clients know their schemas by name.
public interface MoneyEntryForm extends StrictBody {

    /// The client generates the ID, which makes the request idempotent.
    UUID id();

    MoneyEntry.Means means();

    /// The amount is in minor units.
    long amount();

    default MoneyEntry.Kind kind() {
        return MoneyEntry.Kind.RECEIVED;
    }

    default NewEntry by(Caller staff) {
        return new NewEntry(id(), kind(), means(), amount(), staff.name());
    }
}
