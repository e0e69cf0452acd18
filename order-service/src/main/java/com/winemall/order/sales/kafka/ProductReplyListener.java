package com.winemall.order.sales.kafka;

import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.ShortageHandler;
import com.winemall.order.orders.payments.CustomerNotifiedHandler;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

/// Reads product-service's replies about allotments. The same topic also has the reports of short
/// orders and of sent payment requests, which are passed on to the orders module.
@Component
class ProductReplyListener implements PollListener<OrderReply> {

    private final ShortageHandler shortages;
    private final SaleChangeService saleChanges;
    private final CustomerNotifiedHandler notifications;

    ProductReplyListener(
            ShortageHandler shortages,
            SaleChangeService saleChanges,
            CustomerNotifiedHandler notifications) {
        this.shortages = shortages;
        this.saleChanges = saleChanges;
        this.notifications = notifications;
    }

    @Override
    public Topic<OrderReply> topic() {
        return Topics.ORDER_REPLIES;
    }

    /// The name must stay, because a listener with a new name would read the topic again.
    @Override
    public String name() {
        return "allotments";
    }

    @Override
    public List<Outgoing> onPoll(List<Received<OrderReply>> messages) {
        List<AllotmentReply> ofSales = new ArrayList<>();

        List<ShortageChanged> reports = new ArrayList<>();
        List<CustomerNotified> notified = new ArrayList<>();
        for (var received : messages) {
            switch (received.message()) {
                case AllotmentReply ofSale -> ofSales.add(ofSale);
                case ShortageChanged report -> reports.add(report);
                case CustomerNotified report -> notified.add(report);
            }
        }
        // Sales are locked before orders, as in the cancellation of a sale.
        if (!ofSales.isEmpty()) {
            saleChanges.apply(ofSales);
        }
        if (!reports.isEmpty()) {
            shortages.handle(reports);
        }
        if (!notified.isEmpty()) {
            notifications.handle(notified);
        }
        return List.of();
    }
}
