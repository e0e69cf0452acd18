package com.winemall.notification;

import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.Notice;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.UserEvent;
import com.winemall.notification.lookup.LookupServer;
import com.winemall.notification.provider.ses.SesServer;
import com.winemall.test.TestTopic;
import java.util.List;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;

/// Stands in for the email provider and the other services in each [NotificationTest].
@TestConfiguration(proxyBeanMethods = false)
public class ExternalServices {

    public static final String SHOP_URL = "https://shop.winemall.test";

    public static final SesServer SES = new SesServer();
    public static final LookupServer SERVICES = new LookupServer();

    public static final TestTopic<UserEvent> USERS = TestTopic.open(Topics.USER_EVENTS);
    public static final TestTopic<LinkRequest> LINKS = TestTopic.open(Topics.USER_LINKS);
    public static final TestTopic<OrderOutcome> OUTCOMES = TestTopic.open(Topics.ORDER_OUTCOMES);
    public static final TestTopic<OrderEvent> ORDERS = TestTopic.open(Topics.ORDER_EVENTS);
    public static final TestTopic<Notice> NOTICES = TestTopic.open(Topics.ORDER_NOTICES);
    public static final TestTopic<InvoiceIssued> INVOICES = TestTopic.open(Topics.ORDER_INVOICES);
    public static final TestTopic<CouponEvent> COUPONS = TestTopic.open(Topics.COUPON_EVENTS);
    public static final TestTopic<ProductEvent> PRODUCTS = TestTopic.open(Topics.PRODUCT_EVENTS);

    private static final String ADDRESS_OF = "winemall.services.%s.address";

    @Bean
    static DynamicPropertyRegistrar addressesOfNeighbours() {
        return properties -> {
            properties.add("winemall.email.ses.endpoint", SES::uri);
            properties.add(ADDRESS_OF.formatted("order-service"), SERVICES::orderServiceUrl);
            for (var service :
                    List.of(
                            "user-service",
                            "product-service",
                            "coupon-service",
                            "order-orchestrator",
                            "notification-service")) {
                properties.add(ADDRESS_OF.formatted(service), SERVICES::otherServicesUrl);
            }
        };
    }
}
