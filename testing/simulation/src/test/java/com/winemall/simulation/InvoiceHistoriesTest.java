package com.winemall.simulation;

import static com.winemall.simulation.FacturXValidator.complaintsAbout;
import static com.winemall.simulation.FacturXValidator.complaintsAboutXmlOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.invoices.InvoicedOrder;
import com.winemall.order.invoices.IssuedDocument;
import com.winemall.order.invoices.document.Invoice;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Languages;
import com.winemall.settings.sections.SectionBuilder;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Issues the documents of random histories with the real rules, and validates each of them. A shop
/// in Korea invoices the odd seeds in won, and one in France the even seeds, with the same amounts
/// in cents. `winemall.invoices.histories` is their minimum number; `.ci/full invoices` runs 500.
///
/// The XML of every document is validated. Printing the pages and checking PDF/A cost more than
/// that, so they are done only for the first document of each [Variant], unless
/// `winemall.invoices.all-pdfs` is true.
@Tag("nightly")
class InvoiceHistoriesTest {

    private static final long HISTORIES_DEFAULT = 20;
    private static final long HISTORIES =
            Long.getLong("winemall.invoices.histories", HISTORIES_DEFAULT);
    private static final long EXTRA_HISTORIES_MAX = 100;
    private static final long FIRST = Long.getLong("winemall.simulation.first", 1);
    private static final boolean ALL_PDFS = Boolean.getBoolean("winemall.invoices.all-pdfs");

    private static final Set<String> EXPECTED =
            Set.of(
                    "INVOICE PAYMENT",
                    "INVOICE VAT_CHANGE",
                    "INVOICE BUYER_CHANGE",
                    "CREDIT_NOTE REFUND",
                    "CREDIT_NOTE CHARGEBACK",
                    "CREDIT_NOTE CORRECTION",
                    "EUR STANDARD",
                    "EUR EXPORT",
                    "KRW STANDARD",
                    "KRW EXPORT");

    private static final List<ShopSettings> SHOPS =
            List.of(shop("FR", "EUR", "123456782"), shop("KR", "KRW", "123-45-67890"));

    private static final Invoice.Buyer RESTAURANT =
            new Invoice.Buyer(
                    "Chloé Lefèvre",
                    "Le Bœuf Couronné",
                    new Invoice.Address("8 quai de la Tournelle", null, "75005", "Paris", "FR"),
                    "987654324",
                    "FR14987654324");

    private final List<Check> checks = new ArrayList<>();
    private final Set<Variant> variants = new HashSet<>();
    private final AtomicInteger validated = new AtomicInteger();
    private final Map<String, String> complaints = new ConcurrentHashMap<>();
    private final Set<String> occurred = new HashSet<>();

    @Test
    void the_documents_of_each_order_are_valid_and_add_up_to_its_bookings() {
        LongStream.range(FIRST, FIRST + HISTORIES).forEach(this::issueAndAddUp);
        long extra =
                HISTORIES < HISTORIES_DEFAULT ? 0 : issueUntilAllHasOccurred(FIRST + HISTORIES);
        System.out.printf(
                "validating %d documents of %d histories, %d of them with their PDF%n",
                checks.size(), HISTORIES + extra, checks.stream().filter(Check::withPdf).count());
        checks.parallelStream().forEach(this::validate);

        assertThat(complaints).as("each complaint, with one of its documents").isEmpty();
    }

    /// What never happens is not tested, and each new action of the histories changes all of them.
    private long issueUntilAllHasOccurred(long firstSeed) {
        long seed = firstSeed;
        while (!occurred.containsAll(EXPECTED) && seed < firstSeed + EXTRA_HISTORIES_MAX) {
            issueAndAddUp(seed++);
        }
        assertThat(occurred).containsAll(EXPECTED);
        return seed - firstSeed;
    }

    private void issueAndAddUp(long seed) {
        var shop = SHOPS.get(Math.floorMod(seed, SHOPS.size()));
        var random = new Random(seed);
        for (var bookings : History.draw(seed).bookingsOfEachOrder()) {
            var issued = issue(bookings, shop, random);

            assertThat(issued.stream().mapToLong(it -> it.kind().sign() * it.total()).sum())
                    .as("seed %d: the total of %s", seed, bookings)
                    .isEqualTo(bookings.stream().mapToLong(Booking::amount).sum());
            assertThat(issued.stream().mapToLong(it -> it.kind().sign() * it.vat()).sum())
                    .as("seed %d: the VAT of %s", seed, bookings)
                    .isEqualTo(bookings.stream().mapToLong(Booking::vat).sum());
            for (var document : issued) {
                checks.add(
                        new Check(seed, document, ALL_PDFS || variants.add(Variant.of(document))));
                occurred.add(document.kind() + " " + document.reason());
                occurred.add(document.currency() + " " + document.tax().category());
            }
        }
    }

    private void validate(Check check) {
        var document = check.document();
        var found = check.withPdf() ? complaintsAbout(document) : complaintsAboutXmlOf(document);
        found.forEach(it -> complaints.putIfAbsent(it, "seed " + check.seed() + ": " + document));
        int count = validated.incrementAndGet();
        if (count % 100 == 0 || count == checks.size()) {
            System.out.printf("%d documents validated, %d complaints%n", count, complaints.size());
        }
    }

    /// Issues what is due after each booking. Now and then the customer gives a billing address.
    private static List<Invoice> issue(List<Booking> bookings, ShopSettings shop, Random random) {
        List<Language> languages = List.copyOf(Languages.all());
        var language = languages.get(random.nextInt(languages.size()));
        int addressGivenAt = random.nextInt(10);
        var number = new AtomicInteger();
        List<IssuedDocument> issued = new ArrayList<>();
        for (int index = 0; index < bookings.size(); index++) {
            var booking = bookings.get(index);
            var country = Objects.requireNonNullElse(booking.country(), shop.region().country());
            var address = new Invoice.Address("Street 1", null, "10115", "Town", country);
            boolean hasAddress = index >= addressGivenAt;
            var order =
                    new InvoicedOrder(
                            bookings.subList(0, index + 1),
                            hasAddress
                                    ? RESTAURANT
                                    : new Invoice.Buyer("김서연", null, address, null, null),
                            hasAddress ? bookings.get(addressGivenAt).at() : null,
                            new Invoice.Delivery(false, "김서연", address, null),
                            language,
                            false,
                            null,
                            Discounts.TERMS);
            issued.addAll(
                    order.documentsDue(
                            issued,
                            shop,
                            LocalDate.ofInstant(booking.at(), shop.zone()),
                            () -> "2026-" + number.incrementAndGet()));
        }
        return issued.stream().map(IssuedDocument::content).toList();
    }

    private static ShopSettings shop(String country, String currency, String businessNumber) {
        var shop =
                InitialSettings.of(
                        Map.of(
                                "winemall.shop.country",
                                country,
                                "winemall.shop.currency",
                                currency,
                                "winemall.merchant.name",
                                "Cellar Ltd",
                                "winemall.merchant.address",
                                "Cellar Road 1",
                                "winemall.merchant.email",
                                "cellar@example.com",
                                "winemall.merchant.business-number",
                                businessNumber));
        var vatNumber = country.equals("FR") ? "FR11" + businessNumber : businessNumber;
        return shop.with(SectionBuilder.from(shop.invoices()).set("vatNumber", vatNumber).build())
                .with(SectionBuilder.from(shop.delivery()).set("zones", Place.ZONES).build());
    }

    private record Check(long seed, Invoice document, boolean withPdf) {}

    /// What decides the wording and the columns of the pages.
    private record Variant(
            Currency currency,
            Language language,
            Invoice.Kind kind,
            Invoice.Reason reason,
            Invoice.Tax.Category category,
            boolean isForBusiness) {

        static Variant of(Invoice document) {
            return new Variant(
                    document.currency(),
                    document.language(),
                    document.kind(),
                    document.reason(),
                    document.tax().category(),
                    document.buyer().company() != null);
        }
    }
}
