package com.winemall.notification.restock;

import static java.util.Comparator.comparingLong;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.UnsentEmailRepository;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;

/// Manages restock notices. A notice ends with its email, when its customer orders the wine, or on
/// request.
@Component
public class RestockNoticeService {

    private static final Logger log = LoggerFactory.getLogger(RestockNoticeService.class);
    private static final int BATCH_MAX = 1_000;

    private final RestockSubscriptionRepository subscriptions;
    private final EmailRepository emails;
    private final UnsentEmailRepository unsentEmails;
    private final RestockSettings settings;
    private final Clock clock;
    private final EmailLockRepository locks;

    RestockNoticeService(
            RestockSubscriptionRepository subscriptions,
            EmailRepository emails,
            UnsentEmailRepository unsentEmails,
            RestockSettings settings,
            Clock clock,
            EmailLockRepository locks) {
        this.subscriptions = subscriptions;
        this.emails = emails;
        this.unsentEmails = unsentEmails;
        this.settings = settings;
        this.clock = clock;
        this.locks = locks;
    }

    /// Writes an email to each subscriber of these products. Of several restocks of one product
    /// only the newest counts.
    void announce(Collection<StockReplenished> restocks) {
        if (restocks.isEmpty()) {
            return;
        }
        locks.lock(EmailLockRepository.Group.RESTOCKS);
        Map<ProductId, StockReplenished> newest = new TreeMap<>();
        for (var restock : restocks) {
            newest.merge(
                    restock.productId(),
                    restock,
                    BinaryOperator.maxBy(comparingLong(StockReplenished::version)));
        }
        newest.keySet().retainAll(subscriptions.store(newest.values()));
        newest.values().forEach(this::announce);
    }

    private void announce(StockReplenished restock) {
        int count = 0;
        List<CustomerId> customers = List.of();
        do {
            var after = customers.isEmpty() ? null : customers.getLast();
            customers = subscriptions.notify(restock, after, BATCH_MAX, settings.emailsMax());
            emails.enqueue(customers.stream().map(customer -> email(restock, customer)).toList());
            count += customers.size();
        } while (customers.size() == BATCH_MAX);
        log.atInfo()
                .addKeyValue("productId", restock.productId())
                .addKeyValue("version", restock.version())
                .addKeyValue("customers", count)
                .log("restock announced");
    }

    /// Subscribes the customers of orders that were out of stock, if the settings say so. If the
    /// product has come back meanwhile, they get an email at once.
    ///
    /// @param canceled the cancelled orders whose customers had not been notified before
    public void outOfStock(Collection<OrderCanceled> canceled) {
        var losses = canceled.stream().flatMap(order -> LostSale.of(order).stream()).toList();
        if (losses.isEmpty() || !settings.subscribeOutOfStock()) {
            return;
        }
        var last =
                subscriptions.lockLastRestocks(
                        losses.stream().map(LostSale::productId).collect(Collectors.toSet()));
        var now = clock.instant();
        var restocked =
                losses.stream()
                        .filter(loss -> loss.isRestockedBy(last.get(loss.productId()), now))
                        .collect(Collectors.toSet());
        var notified = subscriptions.subscribe(losses, restocked);
        subscriptions.endExhausted(notified, settings.emailsMax());
        emails.enqueue(
                notified.stream()
                        .map(loss ->
                                email(
                                        Objects.requireNonNull(last.get(loss.productId())),
                                        loss.customerId()))
                        .toList());
    }

    /// Ends the notices for wines that their customers have ordered. An outcome that may have
    /// arrived before ends only the notices that are older than its order, because the customer may
    /// have requested another one since.
    ///
    /// @param certainlyNew the orders whose outcomes have arrived for the first time
    public void ordered(Collection<OrderCompleted> orders, Set<OrderId> certainlyNew) {
        if (!orders.isEmpty()) {
            subscriptions.endOrdered(
                    orders,
                    it ->
                            certainlyNew.contains(it.orderId())
                                    ? null
                                    : LostSale.orderedAt(it.orderId(), it.paymentDueAt()));
        }
    }

    /// Ends the notice and cancels emails that are not sent yet.
    @Transactional
    public void unsubscribe(CustomerId customer, ProductId product) {
        locks.lock(EmailLockRepository.Group.RESTOCKS);
        subscriptions.unsubscribe(customer, product);
        cancel(customer, product);
    }

    /// Like [#unsubscribe], but also prevents later out-of-stock orders from subscribing the
    /// customer again.
    ///
    /// @return false if the customer had opted out before
    @Transactional
    public boolean optOut(CustomerId customer, ProductId product) {
        locks.lock(EmailLockRepository.Group.RESTOCKS);
        boolean changed = subscriptions.optOut(customer, product);
        cancel(customer, product);
        log.atInfo()
                .addKeyValue("customerId", customer)
                .addKeyValue("productId", product)
                .log("customer opted out of restock notices");
        return changed;
    }

    private void cancel(CustomerId customer, ProductId product) {
        unsentEmails.cancel(customer, EmailKind.RESTOCK, causePrefix(product));
    }

    private Email email(StockReplenished restock, CustomerId customer) {
        return new Email(
                emails.newId(),
                causePrefix(restock.productId()) + restock.version(),
                null,
                new Addressee.Customer(customer),
                new NoticeEmail.Restock(restock.productId(), restock.title(), restock.available()));
    }

    private static String causePrefix(ProductId product) {
        return product + "/restock/";
    }

    /// @param subscribeOutOfStock whether customers whose order was out of stock get a notice
    ///   without asking for it; in Korea that is advertising, which needs their consent
    /// @param emailsMax the most emails that one notice sends; the wine's page promises one
    @Validated
    @ConfigurationProperties("winemall.restock")
    record RestockSettings(
            @DefaultValue("false") boolean subscribeOutOfStock,
            @DefaultValue("1") @Min(1) int emailsMax) {}
}
