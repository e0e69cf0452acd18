package com.winemall.contracts.order;

import com.winemall.contracts.Message;
import com.winemall.contracts.WireName;

/// The merchant's settings after a change, sent by order-service. Each message has all saved
/// sections, so a consumer needs only the one with the highest version.
///
/// @param shop the same in all messages, so that they share a partition
/// @param document the JSON of `SavedSettings` in `libs/settings`. It is a string, so that a
///   consumer also stores the fields that only newer versions know.
@WireName("SettingsChanged")
public record SettingsChanged(String shop, long version, String document) implements Message {

    public static SettingsChanged of(long version, String document) {
        return new SettingsChanged("shop", version, document);
    }

    @Override
    public String key() {
        return shop;
    }
}
