package com.winemall.starter.web.idempotency;

import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/// Makes create requests idempotent through the `Idempotency-Key` header. This class is
/// thread-safe.
public class IdempotencyService {

    private final IdempotencyKeyRepository idempotencyKeyRepository;
    private final TransactionOperations transaction;
    private final JsonMapper json;

    IdempotencyService(
            IdempotencyKeyRepository idempotencyKeyRepository,
            TransactionOperations transaction,
            JsonMapper json) {
        this.idempotencyKeyRepository = idempotencyKeyRepository;
        this.transaction = transaction;
        this.json = json;
    }

    /// Runs the creation once for each key, and stores its response in the same transaction. A
    /// retry replays the stored response. Without a key the creation always runs.
    ///
    /// @param caller the caller; null on a public endpoint
    /// @param body the parsed body, so that white space does not matter
    /// @param creation the operation, which runs in a transaction; nothing is stored if it throws
    /// @throws ProblemException `REQUEST_IN_PROGRESS` if a concurrent request holds the key, or
    ///   `IDEMPOTENCY_KEY_REUSED` if the key belongs to a different request or its response was
    ///   erased
    public ResponseEntity<?> once(
            @Nullable Caller caller,
            HttpServletRequest request,
            Object body,
            Supplier<ResponseEntity<?>> creation) {
        var key = keyOf(caller, request);
        if (key == null) {
            return transaction.execute(_ -> creation.get());
        }
        var fingerprint = fingerprint(request, body);
        return transaction.execute(_ -> executeOnce(key, fingerprint, creation));
    }

    /// @return the key, or null if the request has none
    /// @throws ProblemException if the key is empty or too long
    public @Nullable IdempotencyKey keyOf(@Nullable Caller caller, HttpServletRequest request) {
        var value = request.getHeader(IdempotencyKey.HEADER);
        if (value == null) {
            return null;
        }
        IdempotencyKey.requireValid(value);
        return new IdempotencyKey(
                caller == null ? IdempotencyKey.ANONYMOUS : caller.id().toString(), value);
    }

    /// Hashes the method, path and body, to detect a key that is reused for a different request.
    public byte[] fingerprint(HttpServletRequest request, Object body) {
        return fingerprint(request.getMethod(), request.getRequestURI(), body);
    }

    /// The same hash for a request that arrived as part of a batch.
    public byte[] fingerprint(String method, String path, Object body) {
        return Sha256.of(method + " " + path + "\n" + json.writeValueAsString(body));
    }

    /// @throws ProblemException if the key belongs to a different request
    public ResponseEntity<?> replay(StoredResponse stored, byte[] fingerprint) {
        if (stored.isErased()) {
            throw erased();
        }
        if (!stored.isFor(fingerprint)) {
            throw new ProblemException(
                    CommonProblem.IDEMPOTENCY_KEY_REUSED, "Use a new key for each new request");
        }
        var response =
                ResponseEntity.status(stored.status()).contentType(MediaType.APPLICATION_JSON);
        if (stored.location() != null) {
            response.location(URI.create(stored.location()));
        }
        return response.body(stored.body());
    }

    public StoredResponse stored(
            IdempotencyKey key, byte[] fingerprint, ResponseEntity<?> response) {
        return new StoredResponse(
                key,
                fingerprint,
                response.getStatusCode().value(),
                Objects.toString(response.getHeaders().getLocation(), null),
                json.writeValueAsString(response.getBody()));
    }

    private ResponseEntity<?> executeOnce(
            IdempotencyKey key, byte[] fingerprint, Supplier<ResponseEntity<?>> creation) {
        if (!idempotencyKeyRepository.tryLock(key)) {
            throw inProgress();
        }
        var earlier = idempotencyKeyRepository.find(key);
        if (earlier.isPresent()) {
            return replay(earlier.get(), fingerprint);
        }
        var response = creation.get();
        idempotencyKeyRepository.addNew(List.of(stored(key, fingerprint, response)));
        return response;
    }

    static ProblemException erased() {
        return new ProblemException(
                CommonProblem.IDEMPOTENCY_KEY_REUSED,
                "The request with this key was processed, but its response was deleted with the"
                        + " customer's account");
    }

    public static ProblemException inProgress() {
        return new ProblemException(
                CommonProblem.REQUEST_IN_PROGRESS, "Send the request again in a moment");
    }
}
