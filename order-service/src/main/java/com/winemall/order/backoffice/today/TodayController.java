package com.winemall.order.backoffice.today;

import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.backoffice.statement.MoneyMovementRepository.Sales;
import com.winemall.order.backoffice.today.WorkloadRepository.PaidOrders;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.export.DateRange;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.LocalDate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class TodayController {

    private final MoneyMovementRepository money;
    private final WorkloadRepository workload;
    private final CurrentSettings settings;
    private final Clock clock;

    TodayController(
            MoneyMovementRepository money,
            WorkloadRepository workload,
            CurrentSettings settings,
            Clock clock) {
        this.money = money;
        this.workload = workload;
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
    Today find() {
        var day = LocalDate.ofInstant(clock.instant(), settings.get().zone());
        return new Today(day, salesOn(day), salesOn(day.minusDays(1)), workload.inShop());
    }

    private Sales salesOn(LocalDate day) {
        return money.sales(DateRange.of(day, day, settings.get().zone()));
    }

    /// Today's sales and fulfilment workload.
    ///
    /// @param day today's date, in the shop's time zone
    /// @param sales today's totals
    /// @param yesterday yesterday's totals
    /// @param inShop the paid orders awaiting fulfilment
    record Today(LocalDate day, Sales sales, Sales yesterday, PaidOrders inShop) {}
}
