package com.winemall.order.fulfilment;

import com.winemall.settings.language.Messages;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.DateReader;
import com.winemall.starter.web.ProblemException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads order, tracking number, carrier and day of delivery from a carrier's file or from our
/// packing list. Each tracking number is a parcel, and a cell may have several.
final class TrackingFile {

    static final int ROWS_MAX = 2_000;

    private static final String ORDER = "order";
    private static final String TRACKING_NUMBER = "trackingNumber";
    private static final String CARRIER = "carrier";
    private static final String DELIVERED_ON = "deliveredOn";

    /// Carriers have order numbers of their own, so the titles for the shop's number come first.
    /// The German titles are those of DHL's business portal, and the French ones those of
    /// Colissimo's ColiShip. `상품주문번호` is the title in Naver's Smart Store and in the templates made
    /// from it.
    static final ImportLayout LAYOUT =
            ImportLayout.of(
                            "shipments",
                            ImportField.required(
                                    ORDER,
                                    titles(
                                            """
                                            Full order ID, 전체 주문 ID, 고객주문번호, 쇼핑몰주문번호, 주문번호, 상품주문번호,
                                            Order number, Order no, Order ID,
                                            Sendungsreferenz, Kundenreferenz, Referenznummer, Bestellnummer, Referenz,
                                            Shipment reference, Shipper reference, Shipper's reference, Customer reference,
                                            ReferenceExpedition, Référence de l'expédition, Référence expéditeur, Référence commande,
                                            Référence de commande, Numéro de commande, N° de commande, Reference, Commande, id\
                                            """,
                                            "ORDER_ID",
                                            "ORDER_NUMBER")),
                            ImportField.required(
                                    TRACKING_NUMBER,
                                    titles(
                                            """
                                            운송장번호, 송장번호, 등기번호, 운송장, Tracking no, Tracking,
                                            Sendungsnummer, Paketnummer, Waybill number, Waybill, Air waybill, AWB, Shipment number,
                                            NumeroColis, Numéro de colis, Numéro du colis, N° de colis, N° colis, Numéro de suivi\
                                            """,
                                            "TRACKING_NUMBER")),
                            ImportField.optional(
                                    CARRIER,
                                    titles(
                                            "택배사, 택배사명, Transporteur, Versanddienstleister",
                                            "CARRIER")),
                            ImportField.optional(
                                    DELIVERED_ON,
                                    titles(
                                            """
                                            Delivered on, Date delivered, Actual delivery date, 배송완료일, 배송완료일시, 배달완료일,
                                            Zustelldatum, Zugestellt am, Livré le, Date de livraison effective\
                                            """)))
                    .askingAboutCancelledRows();

    /// A valid tracking number. It does not match `6.81235E+11`, which is what Excel turns a long
    /// number into.
    private static final Pattern NUMBER = Pattern.compile("[\\p{Alnum} -]{1,100}");

    private TrackingFile() {}

    /// @param headings the headings of the shop's packing list, which can be imported in any
    ///   language
    private static String[] titles(String list, String... headings) {
        var texts = Messages.named("workbooks");
        var packingListHeadings =
                Stream.of(headings)
                        .flatMap(it ->
                                texts.inAllLanguages("heading." + it).byCode().values().stream());
        return Stream.concat(Stream.of(list.split(",", -1)), packingListHeadings)
                .toArray(String[]::new);
    }

    /// @param carrier the default carrier for rows without one; may be empty
    /// @throws ProblemException `INVALID_REQUEST` if there are too many rows
    static List<Row> parcels(MappedFile file, String carrier) {
        var parcels =
                file.rows().stream()
                        .flatMap(row ->
                                TrackingNumbers.split(row.get(TRACKING_NUMBER)).stream()
                                        .map(number ->
                                                new Row(
                                                        row.number(),
                                                        row.get(ORDER),
                                                        withoutSeparators(number),
                                                        row.get(CARRIER).isEmpty()
                                                                ? carrier
                                                                : row.get(CARRIER),
                                                        row.get(DELIVERED_ON))))
                        // Rows with neither an order nor a number, such as a row of totals, are
                        // skipped.
                        .filter(row -> !row.order().isEmpty() || !row.trackingNumber().isEmpty())
                        .toList();
        if (parcels.size() > ROWS_MAX) {
            throw ProblemException.invalid("body", "must have at most " + ROWS_MAX + " rows");
        }
        return parcels;
    }

    /// Removes the separators from a number. Files print `6812-3456-7890`, while a scanner reads
    /// only the digits.
    private static String withoutSeparators(String number) {
        return number.matches("[\\d -]+") ? number.replaceAll("[ -]", "") : number;
    }

    /// @param number the row's number, as a spreadsheet shows it
    /// @param order the order ID or number, as it appears in the file
    /// @param deliveredOn the day of delivery, as it appears in the file; may be empty
    record Row(
            int number, String order, String trackingNumber, String carrier, String deliveredOn) {

        /// Returns the day of delivery, or empty if the cell has no day up to today. Of the two
        /// readings of `03/04/2027`, the later one counts, which is in the customer's favour.
        Optional<LocalDate> deliveryDay(LocalDate today) {
            return DateReader.ANY_ORDER.latestDay(deliveredOn, today);
        }

        /// The id, or its last eight characters.
        String orderKey() {
            var key = order.replaceAll("[\\s\\p{Cntrl}]", "").toLowerCase(Locale.ROOT);
            return key.matches("\\w{4}-\\w{4}") ? key.replace("-", "") : key;
        }

        boolean hasDamagedNumber() {
            return !NUMBER.matcher(trackingNumber).matches();
        }
    }
}
