package com.winemall.order.invoices;

import com.winemall.contracts.Language;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.invoices.document.Invoice;
import com.winemall.order.invoices.document.InvoiceRenderer;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.DataLossShippingGate;
import com.winemall.order.shop.UserClient;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Messages;
import com.winemall.settings.sections.Invoicing;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.clients.api.user.AddresseeLookupApi.Addressee;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Issues the documents that an order lacks. Their numbers, their PDFs and their messages share one
/// commit, so a failure or a kill leaves no gap and no document without its PDF. Instances render
/// in parallel, and commit in the order of their numbers.
@Component
class InvoiceIssuer {

    private static final Logger log = LoggerFactory.getLogger(InvoiceIssuer.class);
    private static final Messages TEXTS = Messages.named("orders");

    private final InvoiceRenderer renderer = new InvoiceRenderer();
    private final InvoiceStateReader states;
    private final InvoiceTaskRepository tasks;
    private final InvoiceRepository invoices;
    private final InvoiceNumberRepository numbers;
    private final OrderRepository orders;
    private final UserClient users;
    private final DataLossShippingGate stop;
    private final DataLossService dataLosses;
    private final Supplier<PaymentMode> mode;
    private final Outbox outbox;
    private final TransactionOperations transaction;
    private final IdGenerator ids;
    private final Clock clock;

    InvoiceIssuer(
            InvoiceStateReader states,
            InvoiceTaskRepository tasks,
            InvoiceRepository invoices,
            InvoiceNumberRepository numbers,
            OrderRepository orders,
            UserClient users,
            DataLossShippingGate stop,
            DataLossService dataLosses,
            Supplier<PaymentMode> mode,
            Outbox outbox,
            TransactionOperations transaction,
            IdGenerator ids,
            Clock clock) {
        this.states = states;
        this.tasks = tasks;
        this.invoices = invoices;
        this.numbers = numbers;
        this.orders = orders;
        this.users = users;
        this.stop = stop;
        this.dataLosses = dataLosses;
        this.mode = mode;
        this.outbox = outbox;
        this.transaction = transaction;
        this.ids = ids;
        this.clock = clock;
    }

    /// Returns the end of the names of all series that begin after a data loss. The lost numbers
    /// are unknown, so no earlier series may go on. The time of a loss is new even if the database
    /// has also lost its record of earlier ones.
    static String suffixAfter(Instant dataLossNoticedAt) {
        return "-" + Long.toString(dataLossNoticedAt.getEpochSecond(), 36).toUpperCase(Locale.ROOT);
    }

    /// @return false if nothing can be issued now, because of a conflict with another instance or
    ///   because a data loss has not been audited yet
    boolean handle(InvoiceTaskRepository.Task task) {
        var id = task.orderId();
        var shop = states.storedSettings();
        var state = states.of(id, shop.invoices());
        if (!state.lacksDocuments()) {
            tasks.finish(task);
            return true;
        }
        // This calls user-service, so it comes before the transaction. Later documents take the
        // name and the language from the first one.
        var addressee =
                state.issued().isEmpty()
                        ? users.addressee(orders.find(id).orElseThrow().customerId()).orElse(null)
                        : null;
        boolean isIssued =
                transaction.execute(status -> {
                    tasks.lockOrder(id);
                    if (!stop.isShippingStopped() && issue(id, shop, addressee)) {
                        return true;
                    }
                    status.setRollbackOnly();
                    return false;
                });
        if (isIssued) {
            tasks.finish(task);
        }
        return isIssued;
    }

    /// @return false if the rendered numbers or dates have become invalid
    private boolean issue(OrderId id, ShopSettings shop, @Nullable Addressee addressee) {
        // The state is read again under the lock, and the order after its bookings.
        var state = states.of(id, shop.invoices());
        if (!state.lacksDocuments()) {
            return true;
        }
        var order = orders.find(id).orElseThrow();
        var today = today(shop);
        var reservation = numbers.reserve(series(shop.invoices(), today));
        var drafts =
                invoiced(order, state, addressee, shop)
                        .documentsDue(state.issued(), shop, today, reservation::next)
                        .stream()
                        .map(it -> draft(order, it))
                        .toList();
        outbox.add(drafts.stream().map(Draft::message).toList());

        // The serial section begins here. After midnight, the previous number may have a later
        // date.
        if (!reservation.confirm() || !today.equals(today(shop))) {
            return false;
        }
        // This heartbeat is lost if the commit is, so that the loss of a number is noticed.
        dataLosses.checkInTransaction();
        drafts.forEach(it -> store(it, shop));
        return true;
    }

    private LocalDate today(ShopSettings shop) {
        return LocalDate.ofInstant(clock.instant(), shop.zone());
    }

    private Draft draft(Order order, IssuedDocument document) {
        var content = document.content();
        return new Draft(
                event(order, content, clock.instant()), document, renderer.render(content));
    }

    private void store(Draft draft, ShopSettings shop) {
        var event = draft.event();
        int lastYear =
                draft.document().content().date().getYear() + shop.invoices().retentionYears();
        var keptUntil = LocalDate.of(lastYear + 1, 1, 1).atStartOfDay(shop.zone()).toInstant();
        invoices.insert(event, draft.document(), draft.rendered(), keptUntil);
        log.atInfo()
                .addKeyValue("orderId", event.orderId())
                .addKeyValue("number", event.number())
                .addKeyValue("kind", event.kind())
                .log("document issued");
    }

    private String series(Invoicing invoicing, LocalDate today) {
        return (mode.get().test() ? "TEST-" : "")
                + Objects.requireNonNullElse(invoicing.prefix(), "")
                + today.getYear()
                + dataLosses.readLastNoticedAt().map(InvoiceIssuer::suffixAfter).orElse("");
    }

    private InvoiceIssued event(Order order, Invoice content, Instant now) {
        var corrected = content.corrects();
        return new InvoiceIssued(
                ids.next(),
                content.number(),
                InvoiceKind.valueOf(content.kind().name()),
                order.id(),
                order.customerId(),
                content.total(),
                corrected == null ? null : corrected.number(),
                now);
    }

    /// Without a billing address, the customer is billed, even if the recipient differs.
    private InvoicedOrder invoiced(
            Order order, InvoiceState state, @Nullable Addressee addressee, ShopSettings shop) {
        var earlier = InvoicedOrder.mainInvoice(state.issued()).map(IssuedDocument::content);
        var language =
                earlier.map(Invoice::language)
                        .orElse(
                                addressee == null
                                        ? shop.language()
                                        : shop.languageFor(addressee.language()));
        var delivery = delivery(order, shop, language);
        Invoice.Buyer buyer;
        if (state.address() != null) {
            buyer = state.address().address().buyer();
        } else {
            var name =
                    addressee == null
                            ? TEXTS.get(language, "invoice.unknownBuyer")
                            : addressee.name();
            var customer = earlier.map(Invoice::buyer).orElse(Invoice.Buyer.consumer(name, null));
            buyer = BuyerRules.at(delivery, customer);
        }
        return new InvoicedOrder(
                state.bookings(),
                buyer,
                state.addressChangedAt(),
                delivery,
                language,
                mode.get().test(),
                order.offlinePayment(),
                Objects.requireNonNullElse(order.billing().basis().priceTerms(), PriceTerms.NONE));
    }

    private static Invoice.Delivery delivery(Order order, ShopSettings shop, Language language) {
        var receivedAt = order.handover().receivedAt();
        var date = receivedAt == null ? null : LocalDate.ofInstant(receivedAt, shop.zone());
        var to = order.fulfilment() == null ? null : order.fulfilment().address();
        if (to != null) {
            var address =
                    new Invoice.Address(
                            to.line1(), to.line2(), to.postalCode(), to.town(), to.country());
            return new Invoice.Delivery(false, to.recipient(), address, date);
        }
        var storeId = order.handover().storeId();
        var store =
                shop.pickup().allStores().stream()
                        .filter(it -> storeId != null && it.id().equals(storeId.value()))
                        .map(it -> it.name().in(language) + ", " + it.address().in(language))
                        .findAny();
        return new Invoice.Delivery(storeId != null, store.orElse(null), null, date);
    }

    /// A rendered document whose number is not confirmed yet.
    private record Draft(
            InvoiceIssued event, IssuedDocument document, InvoiceRenderer.Rendered rendered) {
        Outgoing message() {
            return Outgoing.to(Topics.ORDER_INVOICES, "invoice/" + event.invoiceId(), event);
        }
    }
}
