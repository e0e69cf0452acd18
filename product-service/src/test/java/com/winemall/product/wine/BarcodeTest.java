package com.winemall.product.wine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BarcodeTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4006381333931",
                "https://example.com/01/04006381333931/10/L42",
                "https://id.example.com/e-label/01/4006381333931?17=301231",
                "(01)04006381333931(10)L42",
                "(00)340063810000000014 (01) 04006381333931",
                "010400638133393110L42",
                "]C1010400638133393110L42",
                "]d2112603010104006381333931",
                "10L42" + (char) 0x1D + "0104006381333931"
            })
    void each_form_of_gs1_gives_the_same_barcode(String scan) {
        assertThat(Barcode.read(scan)).map(Barcode::key).contains("4006381333931");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(02)04006381333931(37)6", "10L420104006381333931", "1012361201900750"})
    void the_contents_of_a_pallet_a_lot_and_an_lwin_are_no_barcode(String scan) {
        assertThat(Barcode.read(scan)).isEmpty();
    }
}
