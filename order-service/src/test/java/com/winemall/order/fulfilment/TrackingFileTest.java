package com.winemall.order.fulfilment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.order.fulfilment.TrackingFile.Row;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrackingFileTest {

    private static final LocalDate TODAY = LocalDate.of(2027, 6, 10);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"UTF-8|,", "x-windows-949|,", "x-UTF-16LE-BOM|tab", "UTF-8|;"})
    void text_is_read_in_each_encoding_of_excel(String encoding, String separator) {
        var text =
                """
                파일접수 상세내역

                No|주문번호|받는분|주소|운송장 번호|고객주문번호
                1|2026-77|김똠방|"서울시, 중구"|6812-3456-7890|7F50 D1A6
                2||이준|부산|="012345678901"|7f50d1a7
                합계||||
                """
                        .replace("|", separator.replace("tab", "\t"))
                        .replace("\n", "\r\n");

        assertThat(read(text.getBytes(Charset.forName(encoding)), "CJ"))
                .containsExactly(
                        new Row(4, "7F50 D1A6", "681234567890", "CJ", "", null),
                        new Row(5, "7f50d1a7", "012345678901", "CJ", "", null));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void numbers_in_new_and_old_workbooks_keep_their_digits_or_are_found_damaged(boolean isXlsx)
            throws IOException {
        var file = new ByteArrayOutputStream();
        try (var workbook = WorkbookFactory.create(isXlsx)) {
            var sheet = workbook.createSheet();
            var header = sheet.createRow(1);
            header.createCell(1).setCellValue("주문번호");
            header.createCell(2).setCellValue("택배사");
            header.createCell(3).setCellValue("송장번호");
            var exact = sheet.createRow(2);
            exact.createCell(1).setCellValue("7F50 D1A6");
            exact.createCell(2).setCellValue("한진택배");
            exact.createCell(3).setCellValue(681_234_567_890.0);
            var rounded = sheet.createRow(3);
            rounded.createCell(1).setCellValue(12_345_678.0);
            rounded.createCell(3).setCellValue(9.4001e21);
            workbook.write(file);
        }

        var rows = read(file.toByteArray(), "CJ");

        assertThat(rows)
                .containsExactly(
                        new Row(3, "7F50 D1A6", "681234567890", "한진택배", "", null),
                        new Row(4, "12345678", "9.400100E+21", "CJ", "", null));
        assertThat(rows).map(Row::hasDamagedNumber).containsExactly(false, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name,phone\nKim,010", "PK\3\4 broken", "order,tracking\n\"7F50,1"})
    void a_file_without_the_columns_is_rejected(String file) {
        assertThatThrownBy(() -> read(file.getBytes(UTF_8), "CJ"))
                .isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sendungsreferenz;Empfänger Name 1;Sendungsnummer",
                "Shipment Reference;Receiver;Waybill Number",
                "ReferenceExpedition;NomDestinataire;NumeroColis",
                "Référence commande;Destinataire;N° de colis",
                "Commande;Destinataire;Numéro de suivi"
            })
    void the_titles_of_dhl_and_colissimo_are_known(String titles) {
        var file =
                (titles + "\r\n7F50 D1A6;Hélène;6A12345678901")
                        .getBytes(Charset.forName("windows-1252"));

        assertThat(read(file, "DHL"))
                .containsExactly(new Row(2, "7F50 D1A6", "6A12345678901", "DHL", "", null));
    }

    @Test
    void the_titles_of_smart_store_are_known() {
        var file = "상품주문번호,배송방법,택배사,송장번호\n7F50 D1A6,택배,한진택배,1".getBytes(UTF_8);

        assertThat(read(file, "")).containsExactly(new Row(2, "7F50 D1A6", "1", "한진택배", "", null));
    }

    @Test
    void a_file_with_too_many_rows_is_rejected() {
        var file = "order,tracking\n" + "7F50D1A6,1\n".repeat(TrackingFile.ROWS_MAX + 1);

        assertThatThrownBy(() -> read(file.getBytes(UTF_8), "CJ"))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void a_void_label_ships_nothing() {
        var file = "order,tracking,Label\n7F50D1A6,1,Void\n7F50D1A6,2,Printed".getBytes(UTF_8);
        var withoutVoid = new ColumnChoice(null, null, "3:void");

        assertThatThrownBy(() -> read(file, "CJ")).isInstanceOf(ProblemException.class);
        var mapped =
                ColumnMapping.read(TrackingFile.LAYOUT, SpreadsheetReader.read(file), withoutVoid);
        assertThat(TrackingFile.parcels(mapped, "CJ", TODAY))
                .extracting(Row::trackingNumber)
                .containsExactly("2");
    }

    static Stream<String> fields() {
        return TrackingFile.LAYOUT.fields().stream().map(ImportField::name);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void changing_the_cell_of_a_field_changes_the_parcel(String field) {
        var file = "order,trackingNumber,carrier,deliveredOn\n7F50D1A6,111,DHL,2027-03-04";
        var changed =
                Map.of(
                        "order", file.replace("7F50D1A6", "7F50D1A7"),
                        "trackingNumber", file.replace("111", "112"),
                        "carrier", file.replace("DHL", "UPS"),
                        "deliveredOn", file.replace("03-04", "03-05"));

        assertThat(changed).containsKey(field);
        assertThat(parcelIn(changed.get(field))).isNotEqualTo(parcelIn(file));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ORDER NUMBER\tTRACKING\tDELIVERED ON\n7F50 D1A6\t111\t4 MAR 2027",
                "Zendingen\n\nOrdernummer|Zendingnummer|Bezorgd op\n||\n7f50-d1a6|111|46450",
                "Referenz;Paketnummer;Zugestellt am\nREFERENZ;PAKETNUMMER;ZUGESTELLT AM\n7f50d1a6;111;04.03.2027 9:30"
            })
    void a_parcel_is_the_same_however_it_is_written(String file) {
        assertThat(parcelIn(file)).isEqualTo("7f50d1a6 111 CJ 2027-03-04");
    }

    private static String parcelIn(String file) {
        return read(file.getBytes(UTF_8), "CJ").stream()
                .map(it ->
                        "%s %s %s %s"
                                .formatted(
                                        it.orderKey(),
                                        it.trackingNumber(),
                                        it.carrier(),
                                        it.deliveryDay()))
                .collect(Collectors.joining("; "));
    }

    private static List<Row> read(byte[] file, String carrier) {
        return TrackingFile.parcels(
                ColumnMapping.read(
                        TrackingFile.LAYOUT, SpreadsheetReader.read(file), ColumnChoice.NONE),
                carrier,
                TODAY);
    }
}
