package com.winemall.order.orders.withdrawals;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.user.EmailSyntax;
import com.winemall.contracts.user.Mailbox;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.security.FixedWindowCounter;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The daily limits of the public withdrawal form. None of them rejects a statement, because a
/// customer may share a network with anyone. They withhold its receipt, or mark it as bulk.
@Component
class WithdrawalStatementLimiter implements RetentionPolicyProvider {

    private static final int PER_NETWORK_MAX = 20;
    private static final int RECEIPTS_PER_RECIPIENT_MAX = 3;

    /// Protects the shop's quota and reputation at its email provider.
    private static final int UNMATCHED_RECEIPTS_MAX = 100;

    private final FixedWindowCounter uses;

    WithdrawalStatementLimiter(JdbcClient jdbc, Clock clock) {
        var table =
                new FixedWindowCounter.Table(
                        "withdrawal_statement_quota", "holder", "bytea", "uses");
        this.uses = new FixedWindowCounter(jdbc, clock, table, Duration.ofDays(1));
    }

    /// Counts a statement for its network, unless an equal one has been counted today.
    ///
    /// @param fields what the sender has entered
    /// @return whether the network has exceeded its statements for today
    boolean isBulk(String network, String... fields) {
        var text = String.join("\n", fields).toLowerCase(Locale.ROOT);
        int added = uses.add(keyOf("statement " + text)) == 1 ? 1 : 0;
        return uses.add(Map.of(keyOf("network " + network), added)).values().stream()
                .anyMatch(count -> count > PER_NETWORK_MAX);
    }

    boolean admitsReceiptFor(OrderId order) {
        return uses.add(keyOf("order " + order)) <= RECEIPTS_PER_RECIPIENT_MAX;
    }

    /// Counts the receipt for a statement that matches no paid order.
    boolean admitsReceiptTo(String email) {
        var mailbox = Mailbox.of(EmailSyntax.keyOf(email));
        return uses.add(keyOf("mailbox " + mailbox)) <= RECEIPTS_PER_RECIPIENT_MAX
                && uses.add(keyOf("unmatched")) <= UNMATCHED_RECEIPTS_MAX;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(uses.retentionPolicy());
    }

    private static String keyOf(String holder) {
        return FixedWindowCounter.keyOf(Sha256.of(holder));
    }
}
