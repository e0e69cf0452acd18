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
            summary = "Get the day's sales, and what is to be packed",
            description =
                    """
                    `sales` and `yesterday` have the sums that the payment statement has for that
                    day in the shop's time zone.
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

    /// @param day in the shop's zone
    record Today(LocalDate day, Sales sales, Sales yesterday, PaidOrders inShop) {}

    /// Paid orders that have not left the shop. Each counts once.
    ///
    /// @param oldestPaidAt the earliest payment among the orders that are still to be packed
    /// @param ready to be collected
    record PaidOrders(
            long toPack, @Nullable Instant oldestPaidAt, long packed, long ready, long onHold) {}
}
