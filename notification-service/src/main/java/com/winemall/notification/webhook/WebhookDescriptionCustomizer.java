package com.winemall.notification.webhook;

import com.winemall.starter.clients.api.order.SaleLookupApi.SaleProgress;
import com.winemall.starter.clients.api.product.StockLookupApi.WineStock;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springframework.stereotype.Component;

/// Describes the events under `webhooks` in the OpenAPI document, from the records that are sent.
@Component
public class WebhookDescriptionCustomizer implements OpenApiCustomizer {

    @Override
    public void customise(OpenAPI document) {
        add(document, "Order", WebhookTopic.ORDERS, WebhookEvent.AboutOrder.class, "Order updated");
        add(
                document,
                "Payment",
                WebhookTopic.PAYMENTS,
                WebhookEvent.AboutMoney.class,
                "Payment updated");
        add(
                document,
                "Refund",
                WebhookTopic.REFUNDS,
                WebhookEvent.AboutMoney.class,
                "Refund succeeded or failed");
        add(document, "Stock", WebhookTopic.STOCK, WineStock.class, "Stock updated");
        add(
                document,
                "Sale",
                WebhookTopic.SALES,
                SaleProgress.class,
                "Release or allocation updated");
        add(
                document,
                "Customer",
                WebhookTopic.CUSTOMERS,
                WebhookEvent.AboutCustomer.class,
                "Customer deleted");
        add(
                document,
                "Invoice",
                WebhookTopic.INVOICES,
                WebhookEvent.AboutInvoice.class,
                "Invoice or credit note issued");
        add(document, "Test", null, WebhookEvent.AboutTest.class, "Test event");
    }

    private static void add(
            OpenAPI document,
            String name,
            @Nullable WebhookTopic topic,
            Class<? extends Record> subject,
            String summary) {
        ModelConverters.getInstance(true).readAll(subject).forEach(document::schema);
        document.schema(name + "Webhook", body(topic, subject));
        var json = new MediaType().schema(new JsonSchema().$ref(name + "Webhook"));
        var received = new ApiResponse().description("Any 2xx status acknowledges the event.");
        var operation =
                new Operation()
                        .operationId("receive" + name + "Webhook")
                        .addTagsItem("WebhookReceiver")
                        .summary(summary)
                        .security(List.of())
                        .addParametersItem(
                                header(
                                        "webhook-id",
                                        "The event ID, which is the same on every retry."))
                        .addParametersItem(
                                header(
                                        "webhook-timestamp",
                                        "The Unix time of this attempt, in seconds."))
                        .addParametersItem(
                                header(
                                        "webhook-signature",
                                        "The signatures, as specified by Standard Webhooks."))
                        .requestBody(
                                new RequestBody()
                                        .required(true)
                                        .content(
                                                new Content()
                                                        .addMediaType("application/json", json)))
                        .responses(
                                new ApiResponses()
                                        .addApiResponse("204", received)
                                        .addApiResponse(
                                                "410",
                                                new ApiResponse()
                                                        .description("Disables the endpoint.")));
        document.addWebhooks(name.toLowerCase(Locale.ROOT), new PathItem().post(operation));
    }

    private static Schema<?> body(@Nullable WebhookTopic topic, Class<? extends Record> subject) {
        var type = text();
        Stream.of(WebhookType.values())
                .filter(it -> it.topic == topic)
                .forEach(it -> type.addEnumItemObject(it.wireName));
        return new JsonSchema()
                .typesItem("object")
                .description("The request body of a webhook.")
                .addProperty("type", type.description("The event type."))
                .addProperty(
                        "timestamp",
                        text().format("date-time").description("When the event occurred."))
                .addProperty(
                        "data",
                        new JsonSchema()
                                .$ref(subject.getSimpleName())
                                .description("The event payload."))
                .addRequiredItem("type")
                .addRequiredItem("timestamp")
                .addRequiredItem("data");
    }

    private static Parameter header(String name, String description) {
        return new Parameter()
                .in("header")
                .name(name)
                .required(true)
                .description(description)
                .schema(text());
    }

    private static JsonSchema text() {
        var text = new JsonSchema();
        text.addType("string");
        return text;
    }
}
