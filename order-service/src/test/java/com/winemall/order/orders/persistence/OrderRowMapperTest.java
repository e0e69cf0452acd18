package com.winemall.order.orders.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaFieldAccess.AccessType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.winemall.order.orders.core.order.Order;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class OrderRowMapperTest {

    @Test
    void the_progress_update_stores_every_field_that_is_edited_as_progress() {
        var columns =
                new ClassFileImporter()
                        .importPackagesOf(Order.class).stream()
                                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                                .filter(call -> call.getName().equals("editProgress"))
                                .flatMap(call -> call.getOrigin().getFieldAccesses().stream())
                                .filter(it -> it.getAccessType() == AccessType.SET)
                                .filter(it ->
                                        it.getTargetOwner().getSimpleName().equals("OrderState"))
                                .map(it -> snakeCase(it.getName()))
                                .toList();

        assertThat(columns)
                .as("add the column to OrderRowMapper.PROGRESSED, or use OrderRevision.edit")
                .contains("status")
                .isSubsetOf(OrderRowMapper.PROGRESSED.names().split(", ", -1));
    }

    private static String snakeCase(String field) {
        return field.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    }
}
