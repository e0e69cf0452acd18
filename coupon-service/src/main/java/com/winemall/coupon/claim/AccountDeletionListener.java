package com.winemall.coupon.claim;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.firstcome.admission.AccountDeletionJob;
import com.winemall.starter.database.PersonalDataEraser;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.messaging.PollMode;
import java.util.List;
import org.springframework.stereotype.Component;

/// Removes deleted accounts from the waitlists of campaigns.
@Component
class AccountDeletionListener extends BatchListener<UserEvent> {

    private final AccountDeletionJob deletions;
    private final PersonalDataEraser eraser;

    AccountDeletionListener(AccountDeletionJob deletions, PersonalDataEraser eraser) {
        super(Topics.USER_EVENTS, "waitlists");
        this.deletions = deletions;
        this.eraser = eraser;
    }

    /// Every guest is an event of this topic, and hardly any concerns this listener.
    @Override
    public PollMode pollMode() {
        return PollMode.BACKGROUND;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type == CustomerDeleted.class;
    }

    @Override
    protected void handle(List<UserEvent> events) {
        deletions.add(events.stream().map(event -> event.customerId().value()).toList());
        eraser.erase(events.stream().map(UserEvent::customerId).toList());
    }
}
