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
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The daily limits of the public withdrawal form. Only the sender's own network can get a
/// statement rejected, so a stranger cannot lock a customer out. The other limits withhold only the
/// email.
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

    /// Counts a statement, and returns how long its network has to wait if it is one too many.
    Optional<Duration> countStatement(String network) {
        var key = keyOf("network " + network);
        return uses.add(key) <= PER_NETWORK_MAX
                ? Optional.empty()
                : uses.counts(List.of(key)).values().stream()
                        .map(FixedWindowCounter.Count::remaining)
                        .findAny();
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
