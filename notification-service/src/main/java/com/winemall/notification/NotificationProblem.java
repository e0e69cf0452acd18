package com.winemall.notification;

import com.winemall.starter.web.Problem;

/// The problems of this service's API besides the common ones. Amazon SNS retries a delivery only
/// after a status of 500 or more, so it retries none of these.
public interface NotificationProblem {

    Problem WRONG_STATUS = new Problem("WRONG_STATUS", 409, "The email cannot be resent now");
    Problem EMAIL_OUTDATED = new Problem("EMAIL_OUTDATED", 409, "The email is outdated");
    Problem ADDRESS_SUPPRESSED =
            new Problem("ADDRESS_SUPPRESSED", 409, "The email address is suppressed");
    Problem ALREADY_LIFTED =
            new Problem("ALREADY_LIFTED", 409, "The suppression has already been lifted");

    Problem INVALID_LINK = new Problem("INVALID_LINK", 400, "The link is not valid");
    Problem TOO_MANY_SUBSCRIPTIONS =
            new Problem("TOO_MANY_SUBSCRIPTIONS", 409, "Too many restock notices");

    Problem SALE_NOT_FOUND = new Problem("SALE_NOT_FOUND", 404, "There is no such release");

    Problem RELEASE_NOT_PLANNED =
            new Problem("RELEASE_NOT_PLANNED", 409, "The release has opened or is over");

    Problem ANNOUNCEMENT_NOT_DRAFT =
            new Problem("ANNOUNCEMENT_NOT_DRAFT", 409, "The announcement is no longer a draft");

    Problem NOTHING_TO_ANNOUNCE =
            new Problem(
                    "NOTHING_TO_ANNOUNCE", 409, "The sale is over, or the wines are not available");

    Problem SELLER_INCOMPLETE =
            new Problem("SELLER_INCOMPLETE", 409, "The business details are incomplete");

    Problem TOO_MANY_WEBHOOKS =
            new Problem("TOO_MANY_WEBHOOKS", 409, "The shop has too many webhooks");
    Problem URL_NOT_ALLOWED =
            new Problem("URL_NOT_ALLOWED", 422, "Webhooks cannot be sent to this URL");

    Problem BAD_SIGNATURE =
            new Problem("BAD_SIGNATURE", 401, "The message is not signed by Amazon SNS");
    Problem SIGNATURE_EXPIRED =
            new Problem("SIGNATURE_EXPIRED", 401, "The message is too old, or from the future");
    Problem UNKNOWN_TOPIC =
            new Problem("UNKNOWN_TOPIC", 403, "The topic is not in winemall.email.feedback.topics");
    Problem ALREADY_RECEIVED =
            new Problem("ALREADY_RECEIVED", 409, "The message has already been received");
}
