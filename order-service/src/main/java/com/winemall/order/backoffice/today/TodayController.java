package com.winemall.order.backoffice.today;

import com.winemall.order.backoffice.statement.MoneyMovements;
import com.winemall.order.backoffice.statement.MoneyMovements.Sales;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.DateRange;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class TodayController {

    private final MoneyMovements money;
    private final JdbcClient jdbc;
    private final CurrentSettings settings;
    private final Clock clock;

    TodayController(MoneyMovements money, JdbcClient jdbc, CurrentSettings settings, Clock clock) {
        this.money = money;
        this.jdbc = jdbc;
        this.settings = settings;
        this.clock = clock;
    }

    @Operation(
            summary = "Retrieve today's summary",
            description =
                    """
                    Returns sales totals and counts of orders awaiting fulfilment. `sales` and
                    `yesterday` match the payment statement for those days in the shop's time zone.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @GetMapping("/api/today")
    Today today() {
        var day = LocalDate.ofInstant(clock.instant(), settings.get().zone());
        return new Today(day, salesOn(day), salesOn(day.minusDays(1)), inShop());
    }

    private Sales salesOn(LocalDate day) {
        return money.sales(DateRange.of(day, day, settings.get().zone()));
    }

    private PaidOrders inShop() {
        return jdbc.sql(
                        """
                        select count(*) filter (where is_to_pack) as to_pack,
                               min(captured_at) filter (where is_to_pack) as oldest_paid_at,
                               count(*) filter (where not is_held and in_shop.status = 'PREPARING'
                                                  and not is_to_pack) as packed,
                               count(*) filter (where not is_held and in_shop.status = 'READY')
                                   as ready,
                               count(*) filter (where is_held) as on_hold
                        from (select id as order_id, status,
                                     hold is not null or in_doubt or is_short or money_balance < 0 as is_held,
                                     hold is null and not in_doubt and not is_short and status = 'PREPARING'
                                         and money_balance >= 0 and packed_at is null as is_to_pack
                              from customer_order
                              where status in ('PREPARING', 'READY')) as in_shop
                        left join payment using (order_id)
                        """)
                .query(PaidOrders.class)
                .single();
    }

    /// Today's sales and fulfilment workload.
    ///
    /// @param day today's date, in the shop's time zone
    /// @param sales today's totals
    /// @param yesterday yesterday's totals
    /// @param inShop the paid orders awaiting fulfilment
    record Today(LocalDate day, Sales sales, Sales yesterday, PaidOrders inShop) {}

    /// Counts of paid orders awaiting fulfilment. Each order counts once.
    ///
    /// @param toPack the number of orders to pack
    /// @param oldestPaidAt the earliest payment time among the orders to pack
    /// @param packed the number of packed orders
    /// @param ready the number of orders ready for pick-up
    /// @param onHold the number of orders on hold
    record PaidOrders(
            long toPack, @Nullable Instant oldestPaidAt, long packed, long ready, long onHold) {}
}
