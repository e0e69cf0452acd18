package com.winemall.order.shop;

import com.winemall.settings.CurrentSettings;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import org.springframework.stereotype.Component;

/// Rejects customers' orders until the merchant has launched the shop. Staff can order before that,
/// because the checklist ends with a trial order.
@Component
public class ShopOpenGate {

    private static final Problem SHOP_NOT_OPEN =
            new Problem("SHOP_NOT_OPEN", 409, "The shop has not opened yet");

    private final CurrentSettings settings;

    ShopOpenGate(CurrentSettings settings) {
        this.settings = settings;
    }

    /// @throws ProblemException `SHOP_NOT_OPEN`
    public void requireOpenFor(Caller caller) {
        if (!settings.get().opening().open() && !caller.isStaff()) {
            throw new ProblemException(
                    SHOP_NOT_OPEN, "The shop takes orders once the merchant has opened it");
        }
    }
}
