package com.winemall.order.sales;

import com.winemall.order.orders.calendar.ShopCalendar;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.limits.PackSizeRepository;
import com.winemall.order.orders.placement.PlaceOrderHandler;
import com.winemall.order.sales.core.sale.ReleasePoolService;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.IdGenerator;
import java.time.Clock;
import org.springframework.stereotype.Component;

/// Gathers what the rules of a sale need from outside. Call it after the sale is locked.
@Component
class SaleContextFactory {

    private final ReleasePoolService pools;
    private final PlaceOrderHandler placeHandler;
    private final PackSizeRepository packSizes;
    private final ShopCalendar calendar;
    private final CurrentSettings settings;
    private final IdGenerator ids;
    private final Clock clock;

    SaleContextFactory(
            ReleasePoolService pools,
            PlaceOrderHandler placeHandler,
            PackSizeRepository packSizes,
            ShopCalendar calendar,
            CurrentSettings settings,
            IdGenerator ids,
            Clock clock) {
        this.pools = pools;
        this.placeHandler = placeHandler;
        this.packSizes = packSizes;
        this.calendar = calendar;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    SaleContext create() {
        return new SaleContext(
                clock.instant(),
                ids::next,
                OrderTimes.STANDARD,
                pools,
                placeHandler::unitsAllowed,
                packSizes::of,
                calendar.closedDays(),
                settings.get().timesToPay().unattendedPaymentWindow());
    }
}
