package com.winemall.product.advertisement;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.AdResumptionRequested;
import com.winemall.contracts.product.ProductEvent.AdSuspensionRequested;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.product.TitleColumns;
import com.winemall.product.stock.ProductEvents;
import com.winemall.product.stock.StockRepository;
import com.winemall.product.stock.StockWatcher;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Notifies the ad manager once to stop advertising a product that has run out, and to advertise it
/// again once it has stayed available for long enough.
@Component
class AdvertisementJob implements StockWatcher, PollingJob {

    private static final Logger log = LoggerFactory.getLogger(AdvertisementJob.class);

    private final JdbcClient jdbc;
    private final StockRepository stocks;
    private final Outbox outbox;
    private final AdvertisementSettings settings;
    private final Clock clock;

    AdvertisementJob(
            JdbcClient jdbc,
            StockRepository stocks,
            Outbox outbox,
            AdvertisementSettings settings,
            Clock clock) {
        this.jdbc = jdbc;
        this.stocks = stocks;
        this.outbox = outbox;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public void changed(StockBatch batch) {
        var soldOut = batch.soldOut();
        if (!soldOut.isEmpty()) {
            suspend(soldOut).forEach(ad -> suspended(ad, batch.now()));
        }
        var replenished =
                batch.events().stream()
                        .filter(StockReplenished.class::isInstance)
                        .map(ProductEvent::productId)
                        .toList();
        if (!replenished.isEmpty()) {
            markAvailable(replenished, batch.now());
        }
    }

    private void suspended(Advertised ad, Instant now) {
        log.atInfo().addKeyValue("productId", ad.productId()).log("advertisement suspended");
        if (ad.adManagerEmail() != null) {
            long version = stocks.nextVersion(ad.productId());
            outbox.add(
                    ProductEvents.outgoing(
                            new AdSuspensionRequested(
                                    ad.productId(),
                                    version,
                                    ad.title(),
                                    ad.adManagerEmail(),
                                    now)));
        }
    }

    @Override
    public String jobName() {
        return "advertisements";
    }

    @Override
    public int batchMax() {
        return 100;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String dueCondition() {
        return "(select min(available_since) from ad_suspension) + interval '%s' <= :now"
                .formatted(settings.resumeAfter());
    }

    @Override
    public int handleDue(int max) {
        var since = clock.instant().minus(settings.resumeAfter());
        var products = availableSince(since, max);
        products.forEach(product -> {
            // This also locks the stock, so that the product cannot run out while its suspension
            // ends.
            long version = stocks.nextVersion(product);
            end(product, since).ifPresent(ad -> resumed(ad, version));
        });
        return products.size();
    }

    private void resumed(Advertised ad, long version) {
        log.atInfo().addKeyValue("productId", ad.productId()).log("advertisement resumed");
        if (ad.adManagerEmail() != null) {
            outbox.add(
                    ProductEvents.outgoing(
                            new AdResumptionRequested(
                                    ad.productId(),
                                    version,
                                    ad.title(),
                                    ad.adManagerEmail(),
                                    clock.instant())));
        }
    }

    /// Suspends the advertisements of sold-out products. For those that are suspended already,
    /// clears the time since which the product was available.
    ///
    /// @return what was suspended by this call
    private List<Advertised> suspend(List<ProductId> soldOut) {
        jdbc.sql(
                        """
                        update ad_suspension
                        set available_since = null
                        where product_id = any(:products::uuid[])
                        """)
                .param("products", texts(soldOut, id -> id))
                .update();
        return jdbc.sql(
                        """
                        with suspended as (
                            insert into ad_suspension (product_id)
                            select id
                            from product
                            where id = any(:products::uuid[]) and advertised
                            on conflict (product_id) do nothing
                            returning product_id)
                        select p.id as product_id, p.title, p.ad_manager_email
                        from suspended
                        join product p on p.id = suspended.product_id
                        """)
                .param("products", texts(soldOut, id -> id))
                .query(RecordMapper.of(Advertised.class))
                .list();
    }

    private void markAvailable(List<ProductId> replenished, Instant now) {
        jdbc.sql(
                        """
                        update ad_suspension
                        set available_since = :now
                        where product_id = any(:products::uuid[])
                        """)
                .param("products", texts(replenished, id -> id))
                .param("now", utc(now))
                .update();
    }

    /// Returns the suspended products that have been available since this moment or longer.
    private List<ProductId> availableSince(Instant since, int max) {
        return jdbc.sql(
                        """
                        select product_id as value
                        from ad_suspension
                        where available_since <= :since
                        order by product_id
                        limit :max
                        """)
                .param("since", utc(since))
                .param("max", max)
                .query(RecordMapper.of(ProductId.class))
                .list();
    }

    /// Ends a suspension, if the product is still available. Lock its stock first.
    ///
    /// @return the product to advertise again; empty if the suspension did not end, or if the
    ///   product is no longer to be advertised
    private Optional<Advertised> end(ProductId productId, Instant since) {
        return jdbc.sql(
                        """
                        with ended as (
                            delete from ad_suspension a
                            using product p
                            where a.product_id = :product
                              and a.available_since <= :since
                              and p.id = a.product_id
                            returning p.id, p.title, p.ad_manager_email, p.advertised)
                        select id as product_id, title, ad_manager_email
                        from ended
                        where advertised
                        """)
                .param("product", productId.value())
                .param("since", utc(since))
                .query(RecordMapper.of(Advertised.class))
                .optional();
    }

    record Advertised(ProductId productId, LocalizedText title, @Nullable String adManagerEmail) {

        Advertised {
            title = TitleColumns.withKorean(title);
        }
    }

    /// @param resumeAfter how long a product has to stay available before it is advertised again. A
    ///   hold that is released and taken anew makes it available only briefly
    @ConfigurationProperties("winemall.advertisement")
    record AdvertisementSettings(@DefaultValue("10m") Duration resumeAfter) {}
}
