package com.winemall.order.sales;

import static com.winemall.order.sales.SalePlanJson.plan;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.EarlierSales;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@OrderServiceTest
class SaleHolidayIT {

    private static final String CONFLICT = "SALE_DURING_HOLIDAY";

    private final Instant start = TestClock.now().truncatedTo(ChronoUnit.SECONDS);
    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;

    SaleHolidayIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.jdbc = jdbc;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
    }

    @BeforeEach
    void end_earlier_sales() {
        EarlierSales.moveIntoThePast(jdbc);
    }

    @AfterEach
    void reopen() {
        shop.admin.delete("/api/holiday").expect(204);
    }

    /// The release opens to VIPs at hour 10 and to all at hour 14, and ends at hour 20.
    @ParameterizedTest
    @CsvSource({
        "9, 21, 409",
        "9, 11, 409",
        "13, 15, 409",
        "19, 20, 409",
        "0, 10, 200",
        "15, 19, 200",
        "20, 30, 200"
    })
    void a_holiday_cannot_cover_an_opening_or_the_end_of_a_release(
            int from, int until, int status) {
        merchant.created(between(10, 20).vipFirst(5, hour(14)));

        close(hour(from), hour(until)).expect(status);

        assertThat(shop.admin.get("/api/holiday").has("holiday")).isEqualTo(status == 200);
    }

    @Test
    void the_rejection_names_the_release_and_moving_it_makes_room() {
        var sale = merchant.created(between(10, 20));

        var rejection = close(hour(5), hour(25));
        merchant.change(sale, times(25, 30)).expect(200);

        rejection.assertProblem(409, CONFLICT);
        assertThat(rejection.at("sales").toString()).contains(sale.toString(), "Noon");
        close(hour(5), hour(25)).expect(200);
    }

    @Test
    void a_ballot_needs_an_open_shop_for_its_entries_but_not_for_its_draw() {
        var ballot = merchant.created(plan().ballot(false));
        var entriesUntil = merchant.timeOf(ballot, "entriesUntil");

        close(entriesUntil.minusSeconds(60), hour(5)).assertProblem(409, CONFLICT);
        close(entriesUntil.plusSeconds(1), hour(5)).expect(200);
    }

    @Test
    void a_release_cannot_be_planned_moved_or_opened_into_a_holiday() {
        close(start, hour(24)).expect(200);
        var sale = merchant.created(between(24, 30));

        shop.admin.post("/api/sales", between(10, 30).json()).assertProblem(409, CONFLICT);
        merchant.change(sale, times(10, 30)).assertProblem(409, CONFLICT);
        merchant.command(sale, "open").assertProblem(409, CONFLICT);

        assertThat(merchant.change(sale, "{\"quantity\":5}").expect(200).time("startsAt"))
                .isEqualTo(hour(24));
    }

    @Test
    void an_allocation_and_a_holiday_do_not_conflict() {
        merchant.created(between(10, 20).allocation());

        close(hour(5), hour(25)).expect(200);

        shop.admin.post("/api/sales", between(10, 20).allocation().json()).expect(201);
    }

    private Instant hour(int number) {
        return start.plus(Duration.ofHours(number));
    }

    private SalePlanJson between(int from, int until) {
        return plan().startsAt(hour(from)).endsAt(hour(until));
    }

    private String times(int from, int until) {
        return "{\"startsAt\":\"%s\",\"endsAt\":\"%s\"}".formatted(hour(from), hour(until));
    }

    private TestResponse close(Instant from, Instant until) {
        return shop.admin.put(
                "/api/holiday",
                "{\"from\":\"%s\",\"until\":\"%s\",\"message\":{\"en\":\"Away\"}}"
                        .formatted(from, until));
    }
}
