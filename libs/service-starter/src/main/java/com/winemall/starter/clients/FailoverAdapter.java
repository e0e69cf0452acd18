package com.winemall.starter.clients;

import java.net.URI;
import java.util.function.Function;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClientException;
import org.springframework.web.service.invoker.HttpExchangeAdapter;
import org.springframework.web.service.invoker.HttpRequestValues;

/// Client-side failover: sends each request to the first service instance that accepts it.
///
/// @param adapterAt a function that returns the adapter for one instance
record FailoverAdapter(Instances instances, Function<URI, HttpExchangeAdapter> adapterAt)
        implements HttpExchangeAdapter {

    @Override
    public boolean supportsRequestAttributes() {
        return false;
    }

    @Override
    public void exchange(HttpRequestValues request) {
        exchangeForBodilessEntity(request);
    }

    @Override
    public HttpHeaders exchangeForHeaders(HttpRequestValues request) {
        return exchangeForBodilessEntity(request).getHeaders();
    }

    @Override
    public <T> T exchangeForBody(HttpRequestValues request, ParameterizedTypeReference<T> type) {
        var body = exchangeForEntity(request, type).getBody();
        if (body == null) {
            throw new RestClientException(
                    "the response to " + request.getUriTemplate() + " is empty");
        }
        return body;
    }

    @Override
    public ResponseEntity<Void> exchangeForBodilessEntity(HttpRequestValues request) {
        return instances.send(at -> adapterAt.apply(at).exchangeForBodilessEntity(request));
    }

    @Override
    public <T> ResponseEntity<T> exchangeForEntity(
            HttpRequestValues request, ParameterizedTypeReference<T> type) {
        return instances.send(at -> adapterAt.apply(at).exchangeForEntity(request, type));
    }
}
