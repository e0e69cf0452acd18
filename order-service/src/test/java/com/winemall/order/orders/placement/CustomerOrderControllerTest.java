package com.winemall.order.orders.placement;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.order.orders.web.TokenSeparationOfDuties;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.starter.security.age.AgeCheck;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.mock.web.MockHttpServletRequest;

class CustomerOrderControllerTest {

    /// Without what places orders: the rejection has to come before it.
    @ParameterizedTest
    @EnumSource(names = {"ORDER", "ACCESS"})
    void staff_cannot_order_for_a_customer_whose_age_is_not_checked(AdultsOnly adultCheck) {
        var users = new InMemoryUserClient();
        var customer = users.add("Kim", true).id().value();
        var controller =
                new CustomerOrderController(
                        null,
                        null,
                        new StaffOrderFactory(
                                users,
                                new TokenSeparationOfDuties(),
                                new AgeCheck(() -> adultCheck),
                                null),
                        null,
                        null);
        var body =
                new NewOrder(
                        List.of(new NewOrder.Line(UUID.randomUUID(), 1, null)),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);

        assertThatThrownBy(
                        () -> controller.place(null, new MockHttpServletRequest(), customer, body))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("age check");
    }
}
