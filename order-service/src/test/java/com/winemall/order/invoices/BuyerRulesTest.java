package com.winemall.order.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.invoices.document.Invoice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuyerRulesTest {

    private static final Invoice.Address LYON =
            new Invoice.Address("1 rue du Port", null, "69002", "Lyon", "FR");

    @ParameterizedTest
    @CsvSource({
        "Jane Roe, Jane Roe, true",
        "Zoé Le Brun, LE BRUN Zoe, true",
        "Jane Roe, Dr. Jane M. Roe, true",
        "김서연, 김 서연, true",
        "Jane Roe, John Roe, false",
        "김서연, 김서준, false",
        "🍷, John Roe, false"
    })
    void the_customer_is_billed_and_gets_only_the_address_of_their_own_parcel(
            String customer, String recipient, boolean isOwn) {
        var delivery = new Invoice.Delivery(false, recipient, LYON, null);

        assertThat(BuyerRules.at(delivery, Invoice.Buyer.consumer(customer, null)))
                .isEqualTo(Invoice.Buyer.consumer(customer, isOwn ? LYON : null));
    }

    @Test
    void a_buyer_keeps_their_address_when_the_parcel_is_redirected_to_a_friend() {
        var buyer = Invoice.Buyer.consumer("Jane Roe", LYON);
        var berlin = new Invoice.Address("Weg 1", null, "10115", "Berlin", "DE");

        assertThat(BuyerRules.at(new Invoice.Delivery(false, "Max Muster", berlin, null), buyer))
                .isEqualTo(buyer);
    }
}
