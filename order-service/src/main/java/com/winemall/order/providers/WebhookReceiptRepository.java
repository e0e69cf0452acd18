package com.winemall.order.providers;

import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.settings.installation.Providers;
import java.util.function.Supplier;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores whether a webhook has been verified, read and handled. Test mode and live mode count
/// separately, because each has its own endpoint and secret at the provider.
@Repository
public class WebhookReceiptRepository {

    private final JdbcClient jdbc;
    private final String provider;
    private final Supplier<PaymentMode> mode;
    private volatile boolean isRecorded;

    WebhookReceiptRepository(JdbcClient jdbc, Environment environment, Supplier<PaymentMode> mode) {
        this.jdbc = jdbc;
        this.provider = Providers.of(environment).payments().name();
        this.mode = mode;
    }

    /// Writes once per start, because neither the provider nor the mode changes without one.
    void recordReceipt() {
        if (!isRecorded) {
            sql("""
            insert into payment_webhook_receipt (provider, test) values (:provider, :test)
            on conflict do nothing
            """)
                    .update();
            isRecorded = true;
        }
    }

    public boolean hasReceipt() {
        return sql("""
        select exists (
            select from payment_webhook_receipt where provider = :provider and test = :test)
        """)
                .query(Boolean.class)
                .single();
    }

    private JdbcClient.StatementSpec sql(String statement) {
        return jdbc.sql(statement).param("provider", provider).param("test", mode.get().test());
    }
}
