package com.winemall.order.sales;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.contracts.SaleId;
import com.winemall.firstcome.pool.ItemKey;
import com.winemall.order.orders.payments.SalePaymentMethodLookup;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.settings.payment.OfferedMethod;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.database.pubsub.ChannelListener;
import com.winemall.starter.database.pubsub.PostgresPubSub;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// The sales that this instance has cached. All instances are notified of a change; if a
/// notification is lost, the cache is outdated for at most two seconds.
@Component
public class SaleCache implements ChannelListener, SalePaymentMethodLookup {

    private static final String CHANNEL = "sale_changed";
    private static final int SALES_MAX = 10_000;
    private static final Duration TTL = Duration.ofSeconds(2);

    private final SaleRepository sales;
    private final PostgresPubSub notifications;
    private final Cache<SaleId, Optional<Offer>> offers =
            Caffeine.newBuilder().maximumSize(SALES_MAX).expireAfterWrite(TTL).build();

    SaleCache(SaleRepository sales, PostgresPubSub notifications) {
        this.sales = sales;
        this.notifications = notifications;
    }

    /// Returns empty if there is no such sale, or it was deleted.
    public Optional<Sale> find(SaleId id) {
        return findOffer(id).map(Offer::first);
    }

    /// Returns empty if there is no such offer, or it was deleted.
    public Optional<Offer> findOffer(SaleId id) {
        return offers.get(
                id, _ -> sales.findOffer(id).filter(it -> it.first().deletedAt() == null));
    }

    /// Returns the item of a release to which an admission belongs.
    public Sale releaseOf(ItemKey item) {
        return findOffer(new SaleId(item.poolId())).orElseThrow().itemAt(item.item());
    }

    @Override
    public List<OfferedMethod> paymentMethodsOf(SaleId sale) {
        return find(sale).map(it -> it.plan().paymentMethods()).orElse(List.of());
    }

    /// Notifies all instances that a sale has changed, after the current transaction has committed.
    void publishChange(SaleId changed) {
        notifications.sendAfterCommit(CHANNEL, List.of(changed.toString()));
        AfterCommit.run(() -> offers.invalidate(changed));
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String notice) {
        offers.invalidate(new SaleId(UUID.fromString(notice)));
    }

    @Override
    public void resync() {
        offers.invalidateAll();
    }
}
