package com.winemall.gateway.routing;

import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// Service addresses and concurrency limits.
///
/// @param requestsAtOnceMax the maximum concurrent requests from this gateway to each service, per
///   profile; an absent profile is unlimited
@Validated
@ConfigurationProperties("winemall")
public record RoutingSettings(
        @NotNull @Valid Services services,
        @NotNull Map<TimeoutProfile, @Positive Integer> requestsAtOnceMax,
        @DefaultValue Instances instances) {

    record Services(
            @NotNull @Valid Location userService,
            @NotNull @Valid Location productService,
            @NotNull @Valid Location orderService,
            @NotNull @Valid Location couponService,
            @NotNull @Valid Location orderOrchestrator,
            @NotNull @Valid Location notificationService) {

        URI address(UpstreamService service) {
            return switch (service) {
                case USER_SERVICE -> userService.address();
                case PRODUCT_SERVICE -> productService.address();
                case ORDER_SERVICE -> orderService.address();
                case COUPON_SERVICE -> couponService.address();
                case ORDER_ORCHESTRATOR -> orderOrchestrator.address();
                case NOTIFICATION_SERVICE -> notificationService.address();
            };
        }
    }

    /// @param address scheme, host and port
    record Location(@NotNull URI address) {

        @AssertTrue(message = "must be an address like http://127.0.0.1:8081")
        boolean isPlain() {
            return address.getScheme() != null
                    && address.getHost() != null
                    && address.getRawPath().isEmpty()
                    && address.getRawQuery() == null;
        }
    }

    /// @param file the file that lists service instances, in lines like
    ///   `order-service=http://127.0.0.1:8083,http://127.0.0.1:8183`. Not needed in a cluster.
    record Instances(@Nullable Path file) {}
}
