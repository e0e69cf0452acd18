package com.winemall.order.orders.calendar;

import static com.winemall.order.orders.core.StoredOrder.anOrder;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.StoredOrder;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.order.orders.core.refunds.WithdrawalPeriod;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.law.CountryRules;
import java.time.Instant;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class PublicHolidayCacheTest {

    private static final PublicHolidayCache HOLIDAYS = new PublicHolidayCache();

    @ParameterizedTest(name = "{4}")
    @CsvSource(
            textBlock =
                    """
                    FR, FR, 2027-01-02, 2027-01-18, Saturday
                    FR, FR, 2027-01-03, 2027-01-18, Sunday
                    FR, FR, 2027-01-05, 2027-01-19, a working day
                    FR, FR, 2027-03-13, 2027-03-30, a weekend and Easter Monday
                    FR, FR, 2027-06-30, 2027-07-15, Bastille Day
                    FR, BE, 2027-06-30, 2027-07-15, a holiday only for the shop
                    FR, BE, 2027-07-07, 2027-07-22, a holiday only for the customer
                    FR, FR, 2027-07-07, 2027-07-21, a holiday of another country
                    DE, DE, 2026-12-23, 2027-01-07, Epiphany in three states
                    GB, GB, 2027-12-11, 2027-12-29, Christmas on a weekend
                    KR, KR, 2027-01-02, 2027-01-11, Saturday in Korea
                    KR, KR, 2027-01-30, 2027-02-10, Seollal and its substitute
                    KR, KR, 2028-09-23, 2028-10-06, Chuseok on National Foundation Day
                    KR, KR, 2028-04-05, 2028-04-13, election day
                    DK, DK, 2027-12-10, 2027-12-27, Christmas Eve in Denmark
                    DK, DK, 2027-12-17, 2028-01-03, the last day of the year in Denmark
                    DK, DK, 2029-05-22, 2029-06-06, Constitution Day in Denmark
                    NL, NL, 2027-04-23, 2027-05-10, the day after Ascension by Dutch decree
                    NL, NL, 2028-04-14, 2028-05-01, 28 April by Dutch decree
                    NL, NL, 2028-05-12, 2028-05-29, 26 May by Dutch decree
                    ES, ES, 2027-03-05, 2027-03-22, Saint Joseph in Valencia and Murcia
                    ES, ES, 2028-07-11, 2028-07-26, the day of Galicia
                    FR, FR, 2027-05-13, 2027-05-28, abolition day in Guadeloupe
                    FR, FR, 2027-12-06, 2027-12-21, abolition day in Réunion
                    BG, BG, 2027-04-20, 2027-05-05, the substitute for 1 May after Easter Monday
                    """)
    void a_withdrawal_period_ends_on_a_working_day(
            String shop, String destination, LocalDate received, LocalDate lastDay, String reason) {
        var zone = ZoneId.of(CountryRules.of(shop).orElseThrow().zone());
        var law = new ConsumerLaw(shop, zone, 0);
        var address = new Fulfilment.Address("Kim", "010", "04524", "1 Way", null, destination);
        var it = anOrder(Fulfilment.delivery(address));
        it.order.setConditions(
                new Conditions(
                        DeliveryRate.flat(0, null),
                        new VatRate(null, null, false),
                        law.withdrawalDays()));
        var order = deliveredAt(it, received.atTime(23, 30).atZone(zone).toInstant());

        var period = WithdrawalPeriod.of(order, law, ClosedDays.NONE, HOLIDAYS);

        assertThat(period.end())
                .as(reason)
                .isEqualTo(lastDay.plusDays(1).atStartOfDay(zone).toInstant());
    }

    @Test
    void a_period_that_the_shops_holiday_moves_to_a_weekend_runs_to_monday() {
        var law = new ConsumerLaw("KR", ZoneId.of("UTC"), 7);
        var wednesday = Instant.parse("2027-01-06T12:00:00Z");
        var threeDays = ClosedDays.Period.holiday(wednesday, Instant.parse("2027-01-09T12:00:00Z"));
        var order = deliveredAt(anOrder(), wednesday);

        var period = WithdrawalPeriod.of(order, law, new ClosedDays(List.of(threeDays)), HOLIDAYS);

        assertThat(period.end()).isEqualTo("2027-01-19T00:00:00Z");
    }

    /// The days are those of the Korea AeroSpace Administration's almanac (월력요항), as the npm
    /// package `@hyunbinseo/holidays-kr` 5.2027.1 has them.
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    2026, 01-01 02-16 02-17 02-18 03-01 03-02 05-01 05-05 05-24 05-25 06-03 06-06 07-17 08-15 08-17 09-24 09-25 09-26 10-03 10-05 10-09 12-25
                    2027, 01-01 02-06 02-07 02-08 02-09 03-01 05-01 05-03 05-05 05-13 06-06 07-17 07-19 08-15 08-16 09-14 09-15 09-16 10-03 10-04 10-09 10-11 12-25 12-27
                    """)
    void korea_has_exactly_the_holidays_of_its_official_almanac(int year, String days) {
        var official = Stream.of(days.split(" ")).map(it -> MonthDay.parse("--" + it).atYear(year));

        assertThat(daysOf(year).filter(day -> HOLIDAYS.includes("KR", day)))
                .containsExactlyElementsOf(official.toList());
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/korean-lunar-dates.csv")
    void koreas_lunar_holidays_follow_the_official_conversion_table(
            LocalDate seollal, LocalDate buddhasBirthday, LocalDate chuseok) {
        assertThat(KoreanHolidayCalendar.of(seollal.getYear()))
                .contains(seollal.minusDays(1), seollal, seollal.plusDays(1))
                .contains(buddhasBirthday)
                .contains(chuseok.minusDays(1), chuseok, chuseok.plusDays(1));
    }

    @ParameterizedTest
    @CsvSource({
        "BG, 2032-05-04",
        "CY, 2027-03-15",
        "CY, 2027-04-30",
        "CY, 2027-05-03",
        "CY, 2027-06-21",
        "ES, 2027-08-05",
        "ES, 2027-09-17",
        "ES, 2027-12-03",
        "ES, 2028-06-13",
        "FR, 2027-04-27",
        "FR, 2027-06-10",
        "FR, 2028-05-22",
        "FR, 2028-10-09",
        "IS, 2027-03-25",
        "IS, 2027-03-26",
        "IS, 2027-05-06",
        "IS, 2027-05-17",
        "LI, 2027-03-26",
        "LI, 2027-05-07",
        "LI, 2027-05-28",
        "LT, 2027-12-24",
        "LV, 2028-11-20"
    })
    void holidays_that_jollyday_lacks_count_in_their_country_only(String country, LocalDate day) {
        assertThat(HOLIDAYS.includes(country, day)).isTrue();
        assertThat(HOLIDAYS.includes("ZZ", day)).isFalse();
    }

    @Test
    void each_country_that_the_console_suggests_has_holidays() {
        assertThat(CountryRules.all())
                .allSatisfy(it ->
                        assertThat(daysOf(2027).filter(day -> HOLIDAYS.includes(it.country(), day)))
                                .as(it.country())
                                .hasSizeBetween(8, 150));
    }

    private static Order deliveredAt(StoredOrder stored, Instant time) {
        return stored.paid()
                .then(it -> it.shipping().ship(StoredOrder.PARCEL))
                .at(time)
                .then(it -> it.shipping().deliver())
                .order;
    }

    private static Stream<LocalDate> daysOf(int year) {
        return LocalDate.of(year, 1, 1).datesUntil(LocalDate.of(year + 1, 1, 1));
    }
}
