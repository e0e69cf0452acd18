package com.winemall.starter;

import java.sql.SQLException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.ExponentialBackOff;

/// Distinguishes a database or Kafka outage from a failure caused by one record (a poison message).
/// During an outage every record would fail, so none is dead-lettered.
public final class Outage {

    /// PostgreSQL's `read_only_sql_transaction`: after a failover this server is a replica.
    private static final String READ_ONLY = "25006";

    private static final long RETRY_MILLIS = 200;
    private static final long RETRY_MILLIS_MAX = 3_000;

    private Outage() {}

    /// Returns the retry backoff for an outage, with unlimited attempts.
    public static BackOff backOff() {
        var backOff = new ExponentialBackOff(RETRY_MILLIS, 2);
        backOff.setMaxInterval(RETRY_MILLIS_MAX);
        return backOff;
    }

    /// Whether a retry can succeed: after an outage, a deadlock or a lock timeout.
    public static boolean isTransient(Throwable failure) {
        return failure instanceof TransientDataAccessException || isCauseOf(failure);
    }

    public static boolean isCauseOf(Throwable failure) {
        return switch (failure) {
            case Classified classified -> classified.isOutage();
            case DataAccessResourceFailureException _ -> true;
            case TransientDataAccessResourceException _ -> true;
            case RecoverableDataAccessException _ -> true;
            case QueryTimeoutException _ -> true;
            case CannotCreateTransactionException _ -> true;
            case TransactionSystemException _ -> true;
            case UncategorizedSQLException other ->
                    other.getRootCause() instanceof SQLException cause
                            && READ_ONLY.equals(cause.getSQLState());
            default -> false;
        };
    }

    /// An exception that knows whether an outage has caused it.
    public interface Classified {

        boolean isOutage();
    }
}
