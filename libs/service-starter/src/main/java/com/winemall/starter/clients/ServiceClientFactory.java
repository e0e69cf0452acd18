package com.winemall.starter.clients;

import com.winemall.settings.installation.ServiceKeys;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.ConversionService;
import org.springframework.format.support.DefaultFormattingConversionService;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.invoker.HttpExchangeAdapter;
import org.springframework.web.service.invoker.HttpRequestValues;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/// Creates service-to-service HTTP clients from the `@HttpExchange` interfaces that the controllers
/// implement. Clients are cheap, so create one at the call site. This class is thread-safe.
///
/// A request may fail over to other instances, so it must be idempotent. A client throws
/// [org.springframework.web.client.RestClientException] on an error status, a missing response
/// body, or when the interface's [ReadTimeout] expires.
public final class ServiceClientFactory {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final Function<ShopService, Instances> addresses;
    private final String serviceKey;
    private final RestClient.Builder builder;
    private final ConversionService conversions = new DefaultFormattingConversionService();
    private final Map<Route, HttpExchangeAdapter> adapters = new ConcurrentHashMap<>();

    // Created at startup, because its threads inherit the context class loader, which identifies
    // the service in the all-in-one process.
    private final HttpClient connections =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .build();

    public ServiceClientFactory(
            Function<ShopService, Instances> addresses,
            String serviceKey,
            RestClient.Builder builder) {
        this.addresses = addresses;
        this.serviceKey = serviceKey;
        this.builder = builder;
    }

    /// Returns a client that authenticates with the bearer token of a staff member or the scheduled
    /// audit.
    ///
    /// @param authorization the value of the `Authorization` header
    public <T> T withToken(Class<T> api, ShopService service, String authorization) {
        return client(api, service, HttpHeaders.AUTHORIZATION, authorization);
    }

    /// Returns a client that authenticates with the service key.
    public <T> T withServiceKey(Class<T> api, ShopService service) {
        return client(api, service, ServiceKeys.HEADER, serviceKey);
    }

    private <T> T client(Class<T> api, ShopService service, String header, String credential) {
        var timeout = api.getAnnotation(ReadTimeout.class);
        int seconds = timeout == null ? ReadTimeout.DEFAULT_SECONDS : timeout.seconds();
        var adapter =
                new FailoverAdapter(
                        addresses.apply(service),
                        at -> adapters.computeIfAbsent(new Route(at, seconds), this::adapter));
        return HttpServiceProxyFactory.builderFor(adapter)
                .conversionService(conversions)
                .customArgumentResolver(ServiceClientFactory::addRecordAsQuery)
                .httpRequestValuesProcessor((_, parameters, _, request) -> {
                    request.addHeader(header, credential);
                    if (Stream.of(parameters).anyMatch(ServiceClientFactory::isBody)) {
                        request.setContentType(MediaType.APPLICATION_JSON);
                    }
                })
                .build()
                .createClient(api);
    }

    private HttpExchangeAdapter adapter(Route route) {
        var requests = new JdkClientHttpRequestFactory(connections);
        requests.setReadTimeout(Duration.ofSeconds(route.timeoutSeconds()));
        return RestClientAdapter.create(
                builder.clone().baseUrl(route.address()).requestFactory(requests).build());
    }

    /// A controller binds a record that is not the body from the query parameters. Spring's clients
    /// lack the counterpart.
    private static boolean addRecordAsQuery(
            @Nullable Object argument,
            MethodParameter parameter,
            HttpRequestValues.Builder request) {
        if (!(argument instanceof Record) || isBody(parameter)) {
            return false;
        }
        var fields = new DirectFieldAccessor(argument);
        for (var component : argument.getClass().getRecordComponents()) {
            var value = fields.getPropertyValue(component.getName());
            Stream<?> values =
                    value instanceof Collection<?> many ? many.stream() : Stream.ofNullable(value);
            values.forEach(it -> request.addRequestParameter(component.getName(), it.toString()));
        }
        return true;
    }

    private static boolean isBody(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(RequestBody.class);
    }

    private record Route(URI address, int timeoutSeconds) {}
}
