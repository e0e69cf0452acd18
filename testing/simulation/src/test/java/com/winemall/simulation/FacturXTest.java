package com.winemall.simulation;

import static com.winemall.simulation.FacturXValidator.complaintsAbout;
import static com.winemall.simulation.FacturXValidator.complaintsAboutXmlOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.invoices.document.FacturXData;
import com.winemall.order.invoices.document.Invoice;
import com.winemall.order.invoices.document.InvoiceRenderer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/// Validates the sample documents of order-service's tests, and the cases that
/// [InvoiceHistoriesTest] does not reach.
@Tag("slow")
class FacturXTest {

    private static final Path SAMPLES = Path.of("../../order-service/src/test/resources/invoices");

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    french-business    | {}
                    korean-credit-note | {}
                    export             | {}
                    # The VAT of 24.99 is 4.17, which is not 20 % of the rest.
                    french-business    | {"lines": [{"subject": "OTHER", "packSize": 1, "units": 0, "unitPrice": 0, "amount": 2499, "vat": 417}]}
                    french-business    | {"lines": [{"subject": "WINE", "title": "Chablis", "packSize": 1, "units": 3, "unitPrice": 1500, "amount": 3600, "vat": 600, "mixedCases": [{"name": "Rouge & <blanc>", "units": 2}]}]}
                    french-business    | {"lines": [{"subject": "WINE", "title": "Rouge & <blanc>", "packSize": 3, "units": 1, "unitPrice": 8300, "amount": 7500, "vat": 1250, "contents": [{"title": "Chablis", "units": 2}, {"title": "Morgon", "units": 1}]}]}
                    # BR-FR-12 and BR-FR-10: the SIREN is taken from the VAT number.
                    french-business    | {"buyer": {"businessNumber": null}}
                    french-business    | {"seller": {"businessNumber": null}}
                    french-business    | {"kind": "CREDIT_NOTE", "reason": "REFUND", "corrects": {"number": "2027-000040", "date": "2027-02-01"}}
                    export             | {"tax": {"category": "NO_RATE"}}
                    export             | {"tax": {"category": "ZERO_RATE"}}
                    export             | {"seller": {"vatNumber": null}}
                    export             | {"buyer": {"name": "דן <b> & 🍷", "vatNumber": "12 34"}}
                    export             | {"buyer": {"address": null}, "delivery": {"pickUp": true, "name": null, "address": null}}
                    korean-credit-note | {"currency": "TND", "tax": {"percent": 9.975}}
                    """)
    void a_document_is_valid_without_a_warning(String sample, String change) {
        assertThat(complaintsAbout(read(sample, change))).isEmpty();
    }

    @Test
    void the_validator_finds_a_broken_rule() {
        var anonymous =
                read(
                        "export",
                        """
                        {"seller": {"vatNumber": null, "businessNumber": null}}\
                        """);

        assertThat(complaintsAbout(anonymous)).anyMatch(it -> it.contains("BR-CO-26"));
        assertThat(complaintsAboutXmlOf(anonymous)).anyMatch(it -> it.contains("BR-CO-26"));
    }

    @Test
    void the_xml_that_is_validated_alone_is_that_of_the_pdf() throws IOException {
        var invoice = read("french-business", "{}");

        assertThat(FacturXData.of(invoice))
                .isEqualTo(FacturXData.in(new InvoiceRenderer().render(invoice).pdf()));
    }

    /// @param change a patch that is merged into the sample, but replaces its lines
    private static Invoice read(String sample, String change) {
        var json =
                JsonMapper.builder()
                        .withConfigOverride(ArrayNode.class, it -> it.setMergeable(false))
                        .build();
        var tree = json.readTree(SAMPLES.resolve(sample + ".json"));
        return json.treeToValue(json.readerForUpdating(tree).readValue(change), Invoice.class);
    }
}
