package com.winemall.product.photos;

/// Why a photo that an import has named was not stored.
public enum PhotoFailure {
    NOT_AN_ADDRESS,
    ADDRESS_NOT_ALLOWED,
    UNREACHABLE,
    TIMED_OUT,
    /// The host responded with a status other than 200.
    REJECTED,
    TOO_LARGE,
    UNREADABLE,
    TOO_MANY_PHOTOS,
    /// The service was stopped or has failed during the last attempt.
    INTERRUPTED
}
