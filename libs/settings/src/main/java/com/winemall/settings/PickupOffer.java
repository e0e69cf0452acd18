package com.winemall.settings;

import com.winemall.contracts.LocalizedText;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/// Whether orders can be collected, and in which stores.
///
/// @param collectWithin how long an order waits in a store before it is cancelled
/// @param stores the first one is used where no other is chosen
public record PickupOffer(boolean offered, Duration collectWithin, List<PickupStore> stores)
        implements Section {

    /// @param licence the number of the licence to sell alcohol there
    /// @param closed whether the store takes no new orders. Its earlier orders are still handed
    ///   over.
    public record PickupStore(
            UUID id,
            LocalizedText name,
            LocalizedText address,
            LocalizedText hours,
            String licence,
            boolean closed) {}
}
