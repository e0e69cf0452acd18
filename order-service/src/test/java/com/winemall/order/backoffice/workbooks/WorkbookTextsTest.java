package com.winemall.order.backoffice.workbooks;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderStatus;
import org.junit.jupiter.api.Test;

class WorkbookTextsTest {

    private final WorkbookTexts texts = new WorkbookTexts(Language.ENGLISH);

    @Test
    void every_constant_that_a_workbook_shows_has_a_text() {
        assertThat(ColumnHeading.values())
                .extracting(it -> it.column(texts))
                .doesNotHaveDuplicates();
        assertThat(OrderStatus.values()).noneMatch(it -> texts.of(it).isBlank());
        assertThat(CancelReason.values()).noneMatch(it -> texts.of(it).isBlank());
        assertThat(FulfilmentHold.values()).noneMatch(it -> texts.of(it).isBlank());
        assertThat(Fulfilment.Type.values()).noneMatch(it -> texts.of(it).isBlank());
    }
}
