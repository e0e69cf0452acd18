package com.winemall.order.sales.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.Buyers;
import com.winemall.order.sales.core.Draw;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.SaleStatus;
import com.winemall.order.sales.core.Share;
import com.winemall.order.sales.web.AllocationStatus;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// The migration from separate tables for releases and allocations to the table `sale`.
@NeedsBackends
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OneSaleMigrationIT {

    private final DriverManagerDataSource database =
            new DriverManagerDataSource(Backends.get().freshDatabase(), "postgres", "postgres");
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Buyers buyers = new NoFormerCustomers();
    private final JdbcAllocations allocations = new JdbcAllocations(jdbc, buyers);
    private final JdbcSales sales = new JdbcSales(jdbc, allocations, new JdbcWishes(jdbc, buyers));

    @BeforeAll
    void migrate() throws IOException {
        migrations().target("137").load().migrate();
        new JdbcTemplate(database)
                .execute(new ClassPathResource("sales-of-88613a37.sql").getContentAsString(UTF_8));
        // This release had left its state before the rows were read.
        jdbc.sql(
                        "update sale_event set status = 'SETTLED', due_at = now() where name = 'release settled'")
                .update();
        migrations().load().migrate();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    release planned,      SCHEDULED, true
                    release short,        SCHEDULED, true
                    release allotting,    ALLOTTING, true
                    release open,         OPEN,      true
                    release closing,      CLOSING,   false
                    release settled,      SETTLED,   true
                    release returning,    RETURNING, true
                    release closed,       CLOSED,    false
                    release called off,   CLOSED,    false
                    release deleted,      CLOSED,    false
                    allocation short,     SCHEDULED, true
                    allocation allotting, ALLOTTING, true
                    allocation scheduled, OPEN,      true
                    allocation open,      OPEN,      true
                    allocation growing,   OPEN,      true
                    allocation granting,  SETTLED,   true
                    allocation kept,      KEPT,      false
                    allocation returning, RETURNING, true
                    allocation closed,    CLOSED,    false
                    allocation deleted,   CLOSED,    false
                    """)
    void each_sale_goes_on_from_where_it_was(String name, SaleStatus status, boolean isDue) {
        var sale = sale(name);

        assertThat(sale.isRelease()).isEqualTo(name.startsWith("release"));
        assertThat(sale.status()).isEqualTo(status);
        assertThat(sale.dueAt() != null).isEqualTo(isDue);
        assertThat(sale.deletedAt() != null).isEqualTo(name.endsWith("deleted"));
        assertThat(sale.missing() > 0).isEqualTo(name.endsWith("short"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SHORT",
                "ALLOTTING",
                "SCHEDULED",
                "OPEN",
                "GRANTING",
                "KEPT",
                "RETURNING",
                "CLOSED"
            })
    void clients_see_the_status_that_an_allocation_had(AllocationStatus status) {
        assertThat(
                        AllocationStatus.of(
                                sale("allocation " + status.name().toLowerCase(Locale.ROOT))))
                .isEqualTo(status);
    }

    @Test
    void cancellations_transfers_and_requests_for_more_are_kept() {
        assertThat(sale("release called off").cancellation())
                .matches(it -> it != null && it.isFinished() && it.told() == 1);
        assertThat(sale("release closing").cancellation())
                .matches(it -> it != null && !it.isFinished() && it.message().equals("Lost."));
        assertThat(sale("allocation open").leftover().releaseId())
                .isEqualTo(sale("release planned").id());
        assertThat(sale("allocation growing").growsTo()).isEqualTo(7);
    }

    @Test
    void an_allocation_keeps_its_list_its_orders_and_its_log() {
        var sale = sale("allocation open");
        var holdings = allocations.holdings(sale.id());

        assertThat(holdings.shares()).extracting(Share::quantity).containsExactly(2, 2, 1, 0);
        assertThat(holdings.units(Draw::isLive)).isEqualTo(3);
        assertThat(allocations.log(sale.id(), 0, 1).getFirst().number())
                .as("the next ticket is a new one")
                .isEqualTo(sale.offers().ticket());
    }

    @Test
    void each_order_gets_its_origin() {
        var origins =
                jdbc.sql(
                                """
                                select distinct origin || ' of ' || coalesce(lower(kind), 'the shelf')
                                from customer_order left join sale on sale.id = event_id
                                """)
                        .query(String.class)
                        .list();

        assertThat(origins)
                .containsExactlyInAnyOrder(
                        "CHECKOUT of the shelf",
                        "STAFF of the shelf",
                        "WISH of the shelf",
                        "ADMISSION of release",
                        "QUEUE of release",
                        "WISH of release",
                        "SHARE of allocation",
                        "STAFF of allocation",
                        "WISH of allocation");
    }

    @Test
    void the_holiday_and_forgotten_addresses_are_kept() {
        assertThat(jdbc.sql("select message_en from holiday_plan").query(String.class).list())
                .containsExactly("Away");
        assertThat(jdbc.sql("select count(*) from forgotten_address").query(Long.class).single())
                .isEqualTo(1);
    }

    private Sale sale(String name) {
        var id =
                jdbc.sql("select id from sale where name = ?")
                        .param(name)
                        .query(UUID.class)
                        .single();
        return sales.find(new SaleId(id)).orElseThrow();
    }

    private FluentConfiguration migrations() {
        return Flyway.configure()
                .dataSource(database)
                .outOfOrder(true)
                .locations(
                        "classpath:db/starter",
                        "classpath:db/first-come",
                        "classpath:db/migration");
    }

    private static final class NoFormerCustomers implements Buyers {

        @Override
        public Set<CustomerId> whoLeft(Collection<CustomerId> among) {
            return Set.of();
        }

        @Override
        public Set<CustomerId> whoBoughtBefore(Instant time, Collection<CustomerId> among) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Buyer> among(Collection<CustomerId> customers) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Buyer> bySpending(Instant since, int max) {
            throw new UnsupportedOperationException();
        }
    }
}
