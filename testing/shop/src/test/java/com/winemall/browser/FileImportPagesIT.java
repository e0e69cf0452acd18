package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import com.winemall.spreadsheets.export.XlsxWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The steps that all imports share, in a real browser.
@Tag("slow")
class FileImportPagesIT extends ConsoleTest {

    private static final String STOCK = "/console/till-file";

    private final String sku = unique("A");

    @Test
    void a_file_with_unknown_titles_is_mapped_once() {
        var wine = merchant.addWine(20, Map.of("sku", sku));
        var titles = "Kvitto;Vara;Antal;Klockan;%s\n".formatted(unique("Kassör"));
        openAsAdministrator(STOCK);

        choose(csv(titles + "1;%s;3.000;4.3.2026 14h15;Maja".formatted(sku)));
        assertThat(page.getByText("Choose a column for this field: Quantity")).isVisible();
        page.getByLabel("A: Kvitto").selectOption("receipt");
        page.getByLabel("B: Vara").selectOption("sku");
        page.getByLabel("C: Antal").selectOption("quantity");
        page.getByLabel("D: Klockan").selectOption("time");
        assertValues("2", sku, "3.000 (needs an answer)", "1", "4 March 2026, 14:15");
        page.getByLabel("3 (the file has decimal points)").check();
        assertThat(page.locator(".file-values td").nth(2)).hasText("3");
        saveScreenshot("import-unknown-titles");
        recordSales();

        choose(csv(titles + "2;%s;2.000;5.3.2026 9h30;Olle".formatted(sku)));
        assertThat(page.getByText("Columns are mapped as in the last file")).isVisible();
        assertValues("2", sku, "2", "2", "5 March 2026, 09:30");
        recordSales();

        assertThat(merchant.stockOf(wine).available()).isEqualTo(15);
    }

    @Test
    void a_file_without_a_header_row_is_mapped_once() {
        var wine = merchant.addWine(20, Map.of("sku", sku));
        openAsAdministrator(STOCK);

        choose(
                csv(
                        "R1,%1$s,3,2026-03-04 14:15,Cave,9.90\nR2,%1$s,1,2026-03-04 15:00,Cave,9.90"
                                .formatted(sku)));
        assertThat(page.getByLabel("Header row")).hasValue("0");
        page.getByLabel("Column A").selectOption("receipt");
        page.getByLabel("Column B").selectOption("sku");
        page.getByLabel("Column C").selectOption("quantity");
        page.getByLabel("Column D").selectOption("time");
        recordSales();

        page.setViewportSize(360, 740);
        choose(csv("R3,%s,2,2026-03-05 09:30,Cave,9.90".formatted(sku)));
        assertValues("1", sku, "2", "R3", "5 March 2026, 09:30");
        saveScreenshot("import-without-header");
        recordSales();

        assertThat(merchant.stockOf(wine).available()).isEqualTo(14);
    }

    @Test
    void the_merchant_chooses_the_sheets_of_a_workbook() throws IOException {
        var wine = merchant.addWine(20, Map.of("sku", sku));
        var file = new ByteArrayOutputStream();
        var columns =
                Stream.of("SKU", "Qty", "Receipt", "Time")
                        .map(it -> new XlsxWriter.Column(it, 20))
                        .toList();
        XlsxWriter.Contents tills =
                writer -> {
                    for (int till = 1; till <= 3; till++) {
                        writer.sheet("Till " + till, columns);
                        writer.row(sku, till, "T" + till, "2026-03-04 14:15");
                    }
                };
        XlsxWriter.download("tills.xlsx", SHOP_ZONE, "Shop", tills).getBody().writeTo(file);
        openAsAdministrator(STOCK);

        choose(new FilePayload("tills.xlsx", XlsxWriter.TYPE, file.toByteArray()));
        page.getByLabel("Till 1").waitFor();
        assertThat(button("Preview changes")).isHidden();
        page.getByLabel("Till 1").check();
        page.getByLabel("Till 3").check();
        assertThat(page.locator(".file-values tr")).hasCount(2);
        saveScreenshot("import-sheets");
        recordSales();

        assertThat(merchant.stockOf(wine).available()).isEqualTo(16);
    }

    @Test
    void the_merchant_changes_the_encoding_and_sees_the_addresses_that_are_read() {
        var file =
                "Courriel;Prénom;Nom;Rue;Code postal;Ville;Pays;Points\nzoe@example.com;Zoé;Lecœur;1 rue Haute;6000;Nice;France;12";
        openAsAdministrator("/console/customer-import");

        choose(
                new FilePayload(
                        "clients.csv", "text/csv", file.getBytes(Charset.forName("ISO-8859-15"))));
        assertThat(page.getByLabel("Separator")).hasValue("SEMICOLON");
        page.getByLabel("Encoding").selectOption("ISO-8859-15");

        assertValues("2", "zoe@example.com", "Zoé Lecœur", "1 rue Haute", "06000", "Nice", "FR");
        saveScreenshot("import-encoding");
        choose(csv(""));
        assertThat(page.getByText("This file is empty.")).isVisible();
    }

    private void choose(FilePayload file) {
        page.locator("input[type=file]").setInputFiles(file);
    }

    private void assertValues(String... cells) {
        assertThat(page.locator(".file-values td")).containsText(cells);
    }

    private void recordSales() {
        page.getByLabel("Sales: 2 means").check();
        page.getByLabel("Time of last sale").fill(timeInput(shop.now()));
        button("Preview changes").click();
        button("Update stock").click();
        assertThat(page.getByText("Stock updated.")).isVisible();
    }
}
