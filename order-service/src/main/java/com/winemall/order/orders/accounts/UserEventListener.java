package com.winemall.order.orders.accounts;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.contracts.user.UserEvent.GuestEmailCorrected;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.messaging.PollMode;
import java.util.List;
import org.springframework.stereotype.Component;

/// Consumes the events of accounts that were blocked or deleted, and of guests whose address was
/// corrected.
@Component
class UserEventListener extends BatchListener<UserEvent> {

    /// Names the consumer group and the dead letter topic.
    private static final String NAME = "accounts";

    private final AccountBlockRepository blocks;
    private final FormerCustomerCleanupJob formerCustomers;
    private final GuestOrderService guestOrders;

    UserEventListener(
            AccountBlockRepository blocks,
            FormerCustomerCleanupJob formerCustomers,
            GuestOrderService guestOrders) {
        super(Topics.USER_EVENTS, NAME);
        this.blocks = blocks;
        this.formerCustomers = formerCustomers;
        this.guestOrders = guestOrders;
    }

    /// Every guest is an event of this topic, and hardly any concerns this listener.
    @Override
    public PollMode pollMode() {
        return PollMode.BACKGROUND;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type == CustomerDeleted.class
                || type == CustomerChanged.class
                || type == GuestEmailCorrected.class;
    }

    @Override
    protected void handle(List<UserEvent> events) {
        blocks.record(only(CustomerChanged.class, events));
        only(GuestEmailCorrected.class, events).forEach(guestOrders::emailCorrected);
        var deletedAccounts = only(CustomerDeleted.class, events);
        if (!deletedAccounts.isEmpty()) {
            blocks.eraseMailboxHashes(deletedAccounts);
            formerCustomers.handle(deletedAccounts);
        }
    }
}
