package com.winemall.pages;

import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Section;
import com.winemall.settings.ShopSettings;

import org.springframework.test.util.ReflectionTestUtils;

/// Changes the settings that the gateway has in memory, so that a test need not wait for its next
/// poll. Closing it restores them, because other tests share the gateway.
final class GatewaySettings implements AutoCloseable {

    private final CurrentSettings polled;
    private final ShopSettings before;

    GatewaySettings(CurrentSettings polled) {
        this.polled = polled;
        this.before = polled.get();
    }

    void set(Section section) {
        ReflectionTestUtils.setField(polled, "current", polled.get().with(section));
    }

    @Override
    public void close() {
        ReflectionTestUtils.setField(polled, "current", before);
    }
}
