package com.winemall.user.guest;

import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.CustomerOrderLookupApi;
import com.winemall.user.deletion.DeleteAccountHandler;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.session.LoginHistoryRepository;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Deletes guests who have no order after 30 days. A guest with orders is checked again every 30
/// days, because the owner of the address may claim them all.
@Component
class GuestCleanupJob {

    static final Duration RETENTION = Duration.ofDays(30);

    /// Longer than an access token lasts, so that no order request is in flight.
    private static final Duration IDLE_MIN = Duration.ofHours(1);

    private static final int BATCH_SIZE = 500;

    private final GuestRepository guests;
    private final UserRepository users;
    private final LoginHistoryRepository logins;
    private final DeleteAccountHandler deleteAccount;
    private final ServiceClientFactory clients;
    private final TransactionOperations transaction;
    private final Clock clock;

    GuestCleanupJob(
            GuestRepository guests,
            UserRepository users,
            LoginHistoryRepository logins,
            DeleteAccountHandler deleteAccount,
            ServiceClientFactory clients,
            TransactionOperations transaction,
            Clock clock) {
        this.guests = guests;
        this.users = users;
        this.logins = logins;
        this.deleteAccount = deleteAccount;
        this.clients = clients;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// If order-service is unavailable, the exception is logged and the next run retries.
    @Scheduled(fixedDelay = 10, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void deleteGuestsWithoutOrders() {
        var now = clock.instant();
        var due = guests.uncheckedSince(now.minus(RETENTION), BATCH_SIZE);
        if (due.isEmpty()) {
            return;
        }
        var withOrders =
                clients.withServiceKey(CustomerOrderLookupApi.class, ShopService.ORDERS)
                        .withOrders(due);
        for (var id : due) {
            if (withOrders.contains(id)) {
                guests.markOrdersSeen(id, now);
            } else {
                transaction.executeWithoutResult(_ ->
                        users.findLockedById(id)
                                .filter(guest -> isIdle(guest, now))
                                .ifPresent(deleteAccount::delete));
            }
        }
    }

    private boolean isIdle(User guest, Instant now) {
        return logins.of(guest.id(), guest.role(), null).stream()
                .flatMap(login -> Stream.ofNullable(login.refreshedAt()))
                .noneMatch(now.minus(IDLE_MIN)::isBefore);
    }
}
